package io.kodama.client;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.kodama.client.frame.Attachment;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.Note;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.Reaction;
import io.kodama.client.http.PostApi;
import io.kodama.client.http.ProblemException;
import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A requested change to a message: an edit, deletion, reaction or pin. Immutable and serializable
 * with Jackson. Later versions may add more kinds.
 */
@JsonAutoDetect(
    fieldVisibility = Visibility.ANY,
    getterVisibility = Visibility.NONE,
    isGetterVisibility = Visibility.NONE)
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public final class Change {

  private enum Kind {
    EDIT,
    DELETE,
    REACT,
    UNREACT,
    PIN,
    UNPIN
  }

  private final UUID id;
  private final Kind kind;
  private final String roomId;
  private final long seq;

  /** The new content, or the reaction. */
  private final String text;

  /** For an edit, the revision that was edited, or null to edit unconditionally. */
  private final @Nullable Long rev;

  /** The content at that revision. */
  private final @Nullable String before;

  private final long madeAtMs;

  /** The ID that the message must have, or null for any. */
  private final @Nullable String messageId;

  /** Whether this edits a shared note, which can be longer than a message. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  private final boolean note;

  @JsonCreator
  private Change(
      @JsonProperty("id") UUID id,
      @JsonProperty("kind") Kind kind,
      @JsonProperty("roomId") String roomId,
      @JsonProperty("seq") long seq,
      @JsonProperty("text") String text,
      @JsonProperty("rev") @Nullable Long rev,
      @JsonProperty("before") @Nullable String before,
      @JsonProperty("madeAtMs") long madeAtMs,
      @JsonProperty("messageId") @Nullable String messageId,
      @JsonProperty("note") boolean note) {
    this.id = id;
    this.kind = kind;
    this.roomId = roomId;
    this.seq = seq;
    this.text = text;
    this.rev = rev;
    this.before = before;
    this.madeAtMs = madeAtMs;
    this.messageId = messageId;
    this.note = note;
  }

  private Change(Kind kind, String roomId, long seq, String text) {
    this(
        UUID.randomUUID(),
        kind,
        roomId,
        seq,
        text,
        null,
        null,
        System.currentTimeMillis(),
        null,
        false);
  }

  /**
   * Returns an unconditional edit of one of the user's own messages.
   *
   * @param content the new text, or empty to keep only the message's files
   */
  public static Change edit(String roomId, long seq, String content) {
    return new Change(Kind.EDIT, roomId, seq, content);
  }

  /**
   * Returns a conditional edit. It is rejected if the content no longer matches {@code post}, for
   * example after an edit on another device. The rejection includes the current message. A shared
   * note, also of another member, requires this kind of edit.
   */
  public static Change edit(Post post, String content) {
    return new Change(
        UUID.randomUUID(),
        Kind.EDIT,
        post.roomId(),
        post.seq(),
        content,
        post.rev(),
        post.message().content(),
        System.currentTimeMillis(),
        post.message().messageId(),
        post.note() != null);
  }

  /** Returns a change that deletes the message for all users. */
  public static Change delete(String roomId, long seq) {
    return new Change(Kind.DELETE, roomId, seq, "");
  }

  /**
   * Returns a change that adds the user's reaction.
   *
   * @param reaction an emoji, or a word of up to 32 characters
   */
  public static Change react(String roomId, long seq, String reaction) {
    return new Change(Kind.REACT, roomId, seq, reaction);
  }

  public static Change unreact(String roomId, long seq, String reaction) {
    return new Change(Kind.UNREACT, roomId, seq, reaction);
  }

  public static Change pin(String roomId, long seq) {
    return new Change(Kind.PIN, roomId, seq, "");
  }

  public static Change unpin(String roomId, long seq) {
    return new Change(Kind.UNPIN, roomId, seq, "");
  }

  /**
   * Returns this change with the precondition of {@link PostApi#ifMessageId}. A conditional edit
   * already has it.
   */
  public Change ifMessageId(String expectedId) {
    return new Change(id, kind, roomId, seq, text, rev, before, madeAtMs, expectedId, note);
  }

  boolean editsNote() {
    return note;
  }

  boolean hasTarget() {
    return messageId != null;
  }

  /** Returns whether this change is for a message of its room. */
  boolean appliesTo(Post post) {
    return seq == post.seq() && (messageId == null || messageId.equals(post.message().messageId()));
  }

  /** Changes are equal if they have the same {@link #id}. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Change change && id.equals(change.id);
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }

  public UUID id() {
    return id;
  }

  public String roomId() {
    return roomId;
  }

  public long seq() {
    return seq;
  }

  /** Returns the new content of an edit, the reaction, or an empty string for other changes. */
  public String text() {
    return text;
  }

  /** Sends the change. Returns the updated message if the response includes it, otherwise null. */
  @Nullable Post send(PostApi posts) {
    PostApi api = messageId == null ? posts : posts.ifMessageId(messageId);
    switch (kind) {
      case EDIT -> {
        return edit(api);
      }
      case DELETE -> api.delete(roomId, seq);
      case REACT -> api.react(roomId, seq, text);
      case UNREACT -> api.unreact(roomId, seq, text);
      case PIN -> api.pin(roomId, seq);
      case UNPIN -> api.unpin(roomId, seq);
    }
    return null;
  }

  private Post edit(PostApi api) {
    Long state = rev;
    while (true) {
      try {
        return api.edit(roomId, seq, text, state);
      } catch (ProblemException e) {
        Post current = e.present();
        if (current == null) {
          throw e;
        }
        if (applyEdit(current).equals(current.message())) {
          return current; // an earlier attempt succeeded but its response was lost
        }
        if (!current.message().content().equals(before)) {
          throw e;
        }
        state = current.rev(); // only the revision changed, for example by a reaction
      }
    }
  }

  /**
   * Returns the message with this change applied optimistically.
   *
   * @param me the current user's ID
   */
  Post preview(Post post, String me) {
    if (post.isDeleted()) {
      return post;
    }
    Instant madeAt = Instant.ofEpochMilli(madeAtMs);
    return switch (kind) {
      case EDIT ->
          post.toBuilder()
              .message(applyEdit(post))
              .editedAt(madeAt)
              .note(post.note() == null ? null : new Note(me))
              .mentions(List.of())
              .groupMentions(List.of())
              .build();
      case DELETE ->
          Post.of(withContent(post.message(), Post.DELETED_CONTENT, Post.DELETED_TYPE))
              .rev(post.rev())
              .threadSeq(post.threadSeq())
              .inRoom(post.inRoom())
              .replies(post.replies())
              .build();
      case REACT, UNREACT ->
          post.toBuilder()
              .reactions(applyReaction(post.reactions(), me, kind == Kind.REACT))
              .build();
      case PIN -> post.pinnedAt() != null ? post : post.toBuilder().pinnedAt(madeAt).build();
      case UNPIN -> post.toBuilder().pinnedAt(null).build();
    };
  }

  /** Returns the message after this edit. A message with files and no text shows the file names. */
  private Message applyEdit(Post post) {
    Message message = post.message();
    if (text.isEmpty() && !post.files().isEmpty()) {
      return withContent(
          message,
          String.join("\n", post.files().stream().map(Attachment::name).toList()),
          Post.FILE_TYPE);
    }
    boolean isFile = message.messageType().equals(Post.FILE_TYPE);
    return withContent(message, text, isFile ? "text" : message.messageType());
  }

  private static Message withContent(Message message, String content, String type) {
    return new Message(
        message.roomId(),
        message.seq(),
        message.messageId(),
        message.userId(),
        message.clientId(),
        content,
        type,
        message.timestamp());
  }

  private List<Reaction> applyReaction(List<Reaction> before, String me, boolean on) {
    List<Reaction> after = new ArrayList<>();
    boolean isNew = on;
    for (Reaction one : before) {
      boolean matches = normalize(one.reaction()).equals(normalize(text));
      boolean isMine = Boolean.TRUE.equals(one.mine());
      isNew &= !matches;
      if (!matches || isMine == on) {
        after.add(one);
      } else if (on || one.count() > 1) {
        after.add(withOwnReaction(one, me, on));
      }
    }
    if (isNew) {
      after.add(new Reaction(text, 1, List.of(me), true));
    }
    return after;
  }

  /** Normalizes a reaction, because the server may add or remove the emoji variation selector. */
  private static String normalize(String reaction) {
    return Normalizer.normalize(reaction, Normalizer.Form.NFC).replace("\ufe0f", "");
  }

  /** Adds or removes the user's reaction. Keeps the three most recent users, newest first. */
  private static Reaction withOwnReaction(Reaction one, String me, boolean on) {
    List<String> users = new ArrayList<>(one.userIds());
    users.remove(me);
    if (on) {
      users.addFirst(me);
    }
    return new Reaction(
        one.reaction(), one.count() + (on ? 1 : -1), users.stream().limit(3).toList(), on);
  }
}
