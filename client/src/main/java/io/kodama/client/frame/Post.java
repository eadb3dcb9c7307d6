package io.kodama.client.frame;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A chat message with its current state: a {@link Message} plus its edits, reactions, replies, pin
 * and deletion. The HTTP API and the WebSocket protocol call it a <em>message</em>. Of two states
 * of a message, the one with the higher {@link #rev} wins; see {@link #updated}. Later versions may
 * add properties.
 *
 * <p>Jackson serializes it in the wire format.
 */
@JsonSerialize(using = PostJson.Serializer.class)
@JsonDeserialize(using = PostJson.Deserializer.class)
public final class Post {

  /** The type of a deleted message. */
  public static final String DELETED_TYPE = "deleted";

  /** The content of a deleted message, as a fallback for clients that do not know the type. */
  public static final String DELETED_CONTENT = "—";

  /** The type of a message that has only attachments. Its content lists the file names. */
  public static final String FILE_TYPE = "file";

  private final PostState state;

  private Post(PostState state) {
    this.state = state;
  }

  /** Returns a builder that starts from an unchanged message. */
  public static Builder of(Message message) {
    return new Builder(message);
  }

  /** Returns a builder initialized with this state. */
  public Builder toBuilder() {
    Builder builder = new Builder(state.message());
    builder.rev = state.rev();
    builder.editedAt = state.editedAt();
    builder.pinnedAt = state.pinnedAt();
    builder.reactions = state.reactions();
    builder.quoteSeq = state.quoteSeq();
    builder.threadSeq = state.threadSeq();
    builder.inRoom = state.inRoom();
    builder.quiet = state.quiet();
    builder.replies = state.replies();
    builder.mentions = state.mentions();
    builder.groupMentions = state.groupMentions();
    builder.files = state.files();
    builder.buttons = state.buttons();
    builder.blocks = state.blocks();
    builder.poll = state.poll();
    builder.confirmations = state.confirmations();
    builder.request = state.request();
    builder.note = state.note();
    builder.forwarded = state.forwarded();
    builder.links = state.links();
    builder.call = state.call();
    builder.streaming = state.streaming();
    builder.interrupted = state.interrupted();
    return builder;
  }

  /** Returns the message's current content and its immutable fields. */
  public Message message() {
    return state.message();
  }

  public String roomId() {
    return state.message().roomId();
  }

  public long seq() {
    return state.message().seq();
  }

  /** Returns the room revision of its last change, or 0 if it was never changed. */
  public long rev() {
    return state.rev();
  }

  public @Nullable Instant editedAt() {
    return state.editedAt();
  }

  /** Returns when the message was pinned, or null if it is not pinned. */
  public @Nullable Instant pinnedAt() {
    return state.pinnedAt();
  }

  /** Returns whether the message was deleted. */
  public boolean isDeleted() {
    return state.message().messageType().equals(DELETED_TYPE);
  }

  /** Returns the reactions in order of first use. */
  public List<Reaction> reactions() {
    return state.reactions();
  }

  /** Returns the {@code seq} of the quoted message, or null. */
  public @Nullable Long quoteSeq() {
    return state.quoteSeq();
  }

  /** Returns the {@code seq} of the root of its thread, or null. */
  public @Nullable Long threadSeq() {
    return state.threadSeq();
  }

  /** Returns whether the message appears in the room, not only in its thread. */
  public boolean inRoom() {
    return state.threadSeq() == null || state.inRoom();
  }

  /** Returns whether the message is excluded from unread counts and notifications. */
  public boolean quiet() {
    return state.quiet();
  }

  /** Returns the summary of the thread that this message starts, or null if there is none. */
  public @Nullable Replies replies() {
    return state.replies();
  }

  /** Returns the mentions and their positions. */
  public List<Mention> mentions() {
    return state.mentions();
  }

  /** Returns the {@code @handle} and {@code @here} mentions and their positions. */
  public List<GroupMention> groupMentions() {
    return state.groupMentions();
  }

  /** Returns the attachments. */
  public List<Attachment> files() {
    return state.files();
  }

  /** Returns the buttons shown below the message. */
  public List<Button> buttons() {
    return state.buttons();
  }

  /** Returns the layout to show in place of the content and buttons. Empty for most messages. */
  public List<Block> blocks() {
    return state.blocks();
  }

  /** Returns the poll, or null. */
  public @Nullable Poll poll() {
    return state.poll();
  }

  /** Returns the confirmations, or null if the author did not ask for them. */
  public @Nullable Confirmations confirmations() {
    return state.confirmations();
  }

  /** Returns the task or approval, or null. */
  public @Nullable AssignedRequest request() {
    return state.request();
  }

  /** Returns null unless the message is a shared note. */
  public @Nullable Note note() {
    return state.note();
  }

  /** Returns the forwarded message, or null. Without a comment, both have the same content. */
  public @Nullable Forwarded forwarded() {
    return state.forwarded();
  }

  /** Returns the link previews, which the server adds in a later change. */
  public List<LinkPreview> links() {
    return state.links();
  }

  /** Returns the outcome of a call if the server posted this message at its end, or null. */
  public @Nullable CallSummary call() {
    return state.call();
  }

  /** Returns whether a bot is still writing this message. Its content is then a placeholder. */
  public boolean streaming() {
    return state.streaming();
  }

  /** Returns whether the server ended the stream because the bot did not finish it. */
  public boolean interrupted() {
    return state.interrupted();
  }

  /**
   * Returns the newer of this state and another state of the same message. If the newer state omits
   * whether a reaction, vote or confirmation is the user's own, the previous value is kept.
   */
  public Post updated(Post other) {
    if (other.rev() <= rev()) {
      return this;
    }
    List<Reaction> known =
        other.reactions().stream()
            .map(one -> one.mine() == null ? one.withMine(isMine(one.reaction())) : one)
            .toList();
    Poll poll = other.poll();
    Confirmations confirmations = other.confirmations();
    Post merged =
        other.toBuilder()
            .reactions(known)
            .poll(poll == null ? null : poll.keepingMine(poll()))
            .confirmations(
                confirmations == null ? null : confirmations.keepingMine(confirmations()))
            .build();
    return merged.equals(other) ? other : merged;
  }

  private boolean isMine(String reaction) {
    return state.reactions().stream()
        .anyMatch(one -> one.reaction().equals(reaction) && Boolean.TRUE.equals(one.mine()));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Post post && state.equals(post.state);
  }

  @Override
  public int hashCode() {
    return state.hashCode();
  }

  @Override
  public String toString() {
    return "Post" + state.toString().substring("PostState".length());
  }

  /** Builds a message state. Only the message itself is required. */
  public static final class Builder {

    private Message message;
    private long rev;
    private @Nullable Instant editedAt;
    private @Nullable Instant pinnedAt;
    private List<Reaction> reactions = List.of();
    private @Nullable Long quoteSeq;
    private @Nullable Long threadSeq;
    private boolean inRoom;
    private boolean quiet;
    private @Nullable Replies replies;
    private List<Mention> mentions = List.of();
    private List<GroupMention> groupMentions = List.of();
    private List<Attachment> files = List.of();
    private List<Button> buttons = List.of();
    private List<Block> blocks = List.of();
    private @Nullable Poll poll;
    private @Nullable Confirmations confirmations;
    private @Nullable AssignedRequest request;
    private @Nullable Note note;
    private @Nullable Forwarded forwarded;
    private List<LinkPreview> links = List.of();
    private @Nullable CallSummary call;
    private boolean streaming;
    private boolean interrupted;

    private Builder(Message message) {
      this.message = message;
    }

    public Builder message(Message current) {
      this.message = current;
      return this;
    }

    public Builder rev(long last) {
      this.rev = last;
      return this;
    }

    public Builder editedAt(@Nullable Instant time) {
      this.editedAt = time;
      return this;
    }

    public Builder pinnedAt(@Nullable Instant time) {
      this.pinnedAt = time;
      return this;
    }

    public Builder reactions(List<Reaction> all) {
      this.reactions = List.copyOf(all);
      return this;
    }

    public Builder quoteSeq(@Nullable Long seq) {
      this.quoteSeq = seq;
      return this;
    }

    public Builder threadSeq(@Nullable Long seq) {
      this.threadSeq = seq;
      return this;
    }

    /** Sets whether a thread reply also appears in the room. */
    public Builder inRoom(boolean shown) {
      this.inRoom = shown;
      return this;
    }

    public Builder quiet(boolean isQuiet) {
      this.quiet = isQuiet;
      return this;
    }

    public Builder replies(@Nullable Replies inItsThread) {
      this.replies = inItsThread;
      return this;
    }

    public Builder mentions(List<Mention> all) {
      this.mentions = List.copyOf(all);
      return this;
    }

    public Builder groupMentions(List<GroupMention> all) {
      this.groupMentions = List.copyOf(all);
      return this;
    }

    public Builder files(List<Attachment> all) {
      this.files = List.copyOf(all);
      return this;
    }

    public Builder buttons(List<Button> all) {
      this.buttons = List.copyOf(all);
      return this;
    }

    public Builder blocks(List<Block> all) {
      this.blocks = List.copyOf(all);
      return this;
    }

    public Builder poll(@Nullable Poll current) {
      this.poll = current;
      return this;
    }

    public Builder confirmations(@Nullable Confirmations current) {
      this.confirmations = current;
      return this;
    }

    public Builder request(@Nullable AssignedRequest current) {
      this.request = current;
      return this;
    }

    public Builder note(@Nullable Note current) {
      this.note = current;
      return this;
    }

    public Builder forwarded(@Nullable Forwarded current) {
      this.forwarded = current;
      return this;
    }

    public Builder links(List<LinkPreview> current) {
      this.links = List.copyOf(current);
      return this;
    }

    public Builder call(@Nullable CallSummary summary) {
      this.call = summary;
      return this;
    }

    public Builder streaming(boolean isStreaming) {
      this.streaming = isStreaming;
      return this;
    }

    public Builder interrupted(boolean isInterrupted) {
      this.interrupted = isInterrupted;
      return this;
    }

    public Post build() {
      return new Post(
          new PostState(
              message,
              rev,
              editedAt,
              pinnedAt,
              reactions,
              quoteSeq,
              threadSeq,
              inRoom,
              quiet,
              replies,
              mentions,
              groupMentions,
              files,
              buttons,
              blocks,
              poll,
              confirmations,
              request,
              note,
              forwarded,
              links,
              call,
              streaming,
              interrupted));
    }
  }
}
