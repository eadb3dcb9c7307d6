package io.kodama.model;

import static java.util.stream.Collectors.joining;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rarely used fields of a message. All stores and the delivery hints keep them as one JSON
 * object.
 *
 * @param groupMentions in text order
 * @param confirmations null unless the author asked for confirmation
 * @param links the link previews, in text order
 * @param linksRemoved whether the author has removed the link previews permanently
 * @param call null unless the server posted the message at the end of a call
 * @param stream null unless the message is a streamed answer
 * @param source the JSON from which the content was converted, so that a Slack bot can read back
 *     what it sent. Clients never receive it, and an edit removes it.
 * @param blocks the layout that was converted from the source, as the JSON that clients receive;
 *     null if the content shows the same. An edit removes it.
 * @param data the JSON object that the sender has attached for its application. An edit keeps it.
 * @param request null unless the message is a task or an approval
 * @param note null unless the message is a shared note
 */
public record MessageExtras(
    List<GroupMention> groupMentions,
    @Nullable Poll poll,
    @Nullable Confirmations confirmations,
    @Nullable Forwarded forwarded,
    List<Link> links,
    boolean linksRemoved,
    @Nullable Call call,
    @Nullable StreamState stream,
    @Nullable String source,
    @Nullable String blocks,
    @Nullable String data,
    @Nullable MessageRequest request,
    @Nullable Note note) {
  public static final MessageExtras NONE =
      new MessageExtras(
          List.of(), null, null, null, List.of(), false, null, null, null, null, null, null, null);

  /** Quotes in a JSON string are escaped, so no text matches. */
  private static final Pattern BLOCK_FILE = Pattern.compile("\"file_id\":\"(\\d+)\"");

  public boolean isEmpty() {
    return groupMentions.isEmpty()
        && !acceptsResponses()
        && forwarded == null
        && links.isEmpty()
        && !linksRemoved
        && call == null
        && stream == null
        && source == null
        && blocks == null
        && data == null
        && request == null
        && note == null;
  }

  /**
   * Returns true if the message has no special kind yet, so that it can become a task or a note.
   */
  public boolean isOrdinary() {
    return !acceptsResponses() && call == null && !streaming() && request == null && note == null;
  }

  /** Returns true for a poll or a confirmation request. */
  public boolean acceptsResponses() {
    return poll != null || confirmations != null;
  }

  public boolean hasAnonymousPoll() {
    return poll != null && poll.anonymous();
  }

  /** Returns true if there is a vote, a confirmation or an approver's decision. */
  public boolean hasResponses() {
    return (confirmations != null && confirmations.count() > 0)
        || (request != null && request.hasDecisions())
        || (poll != null && poll.options().stream().anyMatch(option -> option.count() > 0));
  }

  /** Returns true if the content is a placeholder for an answer that is still being written. */
  public boolean streaming() {
    return stream instanceof StreamState.Open;
  }

  /** Returns true if the server ended the stream, so that the text may be incomplete. */
  public boolean interrupted() {
    return stream instanceof StreamState.Ended ended && ended.interrupted();
  }

  /** Returns the files that the images of the blocks show, in order. */
  public List<FileId> blockFiles() {
    return blocks == null
        ? List.of()
        : BLOCK_FILE
            .matcher(blocks)
            .results()
            .flatMap(match -> FileId.parse(match.group(1)).stream())
            .distinct()
            .toList();
  }

  public boolean isMissedCall() {
    return call != null && call.missed();
  }

  /** Returns the content, or "" if it only repeats the forwarded text, which mentions nobody. */
  public String ownText(String content) {
    return forwarded != null && forwarded.content().equals(content) ? "" : content;
  }

  /** Returns the forwarded text, or "" if there is none or it only repeats the file names. */
  public String forwardedText() {
    if (forwarded == null) {
      return "";
    }
    List<Attachment> files = forwarded.files();
    boolean isFilesOnly =
        !files.isEmpty() && forwarded.content().equals(Attachment.fallbackContent(files));
    return isFilesOnly ? "" : forwarded.content();
  }

  /** Returns whether its blocks or link previews show an image. */
  public boolean hasImages() {
    return (blocks != null && blocks.contains("\"type\":\"image\""))
        || (!links.isEmpty() && links.stream().anyMatch(link -> link.imageUrl() != null));
  }

  /** Returns the total length of the JSON texts, which are the only large properties. */
  public int jsonLength() {
    return length(source) + length(blocks) + length(data);
  }

  private static int length(@Nullable String text) {
    return text == null ? 0 : text.length();
  }

  public MessageExtras withGroupMentions(List<GroupMention> value) {
    return with(copy -> copy.groupMentions = value);
  }

  public MessageExtras withPoll(@Nullable Poll value) {
    return with(copy -> copy.poll = value);
  }

  public MessageExtras withConfirmations(@Nullable Confirmations value) {
    return with(copy -> copy.confirmations = value);
  }

  public MessageExtras withForwarded(@Nullable Forwarded value) {
    return with(copy -> copy.forwarded = value);
  }

  public MessageExtras withLinks(List<Link> value) {
    return with(copy -> copy.links = value);
  }

  public MessageExtras withLinksRemoved() {
    return withLinks(List.of()).with(copy -> copy.linksRemoved = true);
  }

  public MessageExtras withCall(@Nullable Call value) {
    return with(copy -> copy.call = value);
  }

  public MessageExtras withStream(@Nullable StreamState value) {
    return with(copy -> copy.stream = value);
  }

  public MessageExtras withSource(@Nullable String value) {
    return with(copy -> copy.source = value);
  }

  public MessageExtras withBlocks(@Nullable String value) {
    return with(copy -> copy.blocks = value);
  }

  public MessageExtras withData(@Nullable String value) {
    return with(copy -> copy.data = value);
  }

  public MessageExtras withRequest(@Nullable MessageRequest value) {
    return with(copy -> copy.request = value);
  }

  public MessageExtras withNote(@Nullable Note value) {
    return with(copy -> copy.note = value);
  }

  private MessageExtras with(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  /** A mutable copy of the enclosing extras. */
  private final class Builder {
    List<GroupMention> groupMentions = groupMentions();
    @Nullable Poll poll = poll();
    @Nullable Confirmations confirmations = confirmations();
    @Nullable Forwarded forwarded = forwarded();
    List<Link> links = links();
    boolean linksRemoved = linksRemoved();
    @Nullable Call call = call();
    @Nullable StreamState stream = stream();
    @Nullable String source = source();
    @Nullable String blocks = blocks();
    @Nullable String data = data();
    @Nullable MessageRequest request = request();
    @Nullable Note note = note();

    MessageExtras build() {
      return new MessageExtras(
          groupMentions,
          poll,
          confirmations,
          forwarded,
          links,
          linksRemoved,
          call,
          stream,
          source,
          blocks,
          data,
          request,
          note);
    }
  }

  /**
   * The summary of an ended call.
   *
   * @param userIds the users who joined, including the starter; only the first 1,000 are kept
   * @param missed whether only the starter joined
   */
  public record Call(long durationSeconds, List<UserId> userIds, boolean missed) {
    private static final int MAX_USERS = 1_000;

    public Call {
      userIds = userIds.stream().distinct().limit(MAX_USERS).toList();
    }
  }

  /**
   * @param mine whether the reader has confirmed; null if not specified
   */
  public record Confirmations(long count, @Nullable Boolean mine) {
    public static final Confirmations REQUESTED = new Confirmations(0, null);
  }

  /**
   * The copy of a forwarded message. The last three components are null unless it is from a
   * channel.
   *
   * @param files in a draft, the source's files; in a message, their copies
   */
  public record Forwarded(
      Instant timestamp,
      String content,
      List<Attachment> files,
      @Nullable UserId userId,
      @Nullable RoomId roomId,
      @Nullable Long seq) {

    /**
     * Copies the texts and files of the source, as far as they fit in a message. If the source only
     * forwards another message, the copy is attributed to that one.
     */
    public static Forwarded of(Message source, boolean fromChannel) {
      Forwarded copy = source.extras().forwarded();
      if (copy == null || !source.ownText().isEmpty() || !source.files().isEmpty()) {
        List<Attachment> files =
            source.allFiles().stream().limit(Attachment.MAX_PER_MESSAGE).toList();
        String text = fullText(source);
        copy =
            new Forwarded(
                source.timestamp(),
                text.isEmpty() ? Attachment.fallbackContent(files) : text,
                files,
                source.userId(),
                source.roomId(),
                source.seq());
      }
      return fromChannel
          ? copy
          : new Forwarded(copy.timestamp, copy.content, copy.files, null, null, null);
    }

    /**
     * Returns the text, and a quote of the forwarded text and of the names of the files that do not
     * fit. The quote names no author or room.
     */
    private static String fullText(Message source) {

      Stream<String> omittedFiles =
          source.allFiles().stream().skip(Attachment.MAX_PER_MESSAGE).map(Attachment::name);
      Stream<String> quote =
          Stream.concat(source.extras().forwardedText().lines(), omittedFiles)
              .map(line -> "> " + line);
      return MessageText.truncateLong(
          Stream.of(source.ownText(), quote.collect(joining("\n")))
              .filter(part -> !part.isEmpty())
              .collect(joining("\n\n")));
    }

    public Forwarded withFiles(List<Attachment> copies) {
      return new Forwarded(timestamp, content, copies, userId, roomId, seq);
    }
  }

  /** The state of a message that a bot writes piece by piece. */
  public sealed interface StreamState {

    /** The content is a placeholder. */
    record Open() implements StreamState {}

    /**
     * The content is the stream's text.
     *
     * @param rev the revision that replaced the placeholder
     * @param interrupted whether the server ended the stream, so that the text may be incomplete
     */
    record Ended(long rev, boolean interrupted) implements StreamState {}
  }

  /**
   * Marks a message that all members can edit.
   *
   * @param editor the user who made the last edit; null if there was none
   * @param coedited whether a user other than the author has ever edited it
   */
  public record Note(@Nullable UserId editor, boolean coedited) {
    public static final Note NEW = new Note(null, false);
  }

  /** A link preview. */
  public record Link(
      String url,
      @Nullable String title,
      @Nullable String description,
      @Nullable String site,
      @Nullable String imageUrl) {}

  /**
   * A mention of a user group or of the online members, with its range as in {@link Mention}.
   *
   * @param groupId {@link #HERE} for the online members
   */
  public record GroupMention(int from, int to, long groupId) {
    public static final long HERE = 0;
  }
}
