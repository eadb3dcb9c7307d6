package io.kodama.client.frame;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message to send, with its content and options. Immutable: each modifier returns a copy. Later
 * versions may add options.
 */
public final class NewPost {

  private static final String QUOTE_SEQ = "quote_seq";
  private static final String THREAD_SEQ = "thread_seq";
  private static final String IN_ROOM = "in_room";
  private static final String QUIET = "quiet";
  private static final String FILE_IDS = "file_ids";
  private static final String POLL = "poll";
  private static final String CONFIRM = "confirm";
  private static final String REQUEST = "request";
  private static final String NOTE = "note";
  private static final String FORWARD = "forward";

  private final UUID clientId;
  private final String roomId;
  private final String content;
  private final String messageType;

  /** The options in wire form: numbers, booleans, strings, lists of strings, or maps of these. */
  private final Map<String, Object> options;

  private NewPost(
      UUID clientId,
      String roomId,
      String content,
      String messageType,
      Map<String, Object> options) {
    this.clientId = clientId;
    this.roomId = roomId;
    this.content = content;
    this.messageType = messageType;
    this.options = options;
  }

  /** Returns a text message for a room, with a new client ID. */
  public static NewPost to(String roomId, String content) {
    return new NewPost(UUID.randomUUID(), roomId, content, "text", Map.of());
  }

  /** Returns a copy with the given client ID. Sends with the same ID are idempotent. */
  public NewPost withClientId(UUID id) {
    return new NewPost(id, roomId, content, messageType, options);
  }

  /** Returns a copy with a message type other than {@code text}. */
  public NewPost withType(String type) {
    return new NewPost(clientId, roomId, content, type, options);
  }

  /** Returns a copy that replies to and quotes a message of the same room. */
  public NewPost quoting(long seq) {
    return with(QUOTE_SEQ, seq);
  }

  /**
   * Returns a copy in the thread that the given message starts or belongs to. It appears in the
   * room only with {@link #alsoInRoom}.
   */
  public NewPost inThread(long seq) {
    return with(THREAD_SEQ, seq);
  }

  public NewPost alsoInRoom() {
    return with(IN_ROOM, true);
  }

  /** Returns a copy that does not count as unread and triggers no notifications. */
  public NewPost quietly() {
    return with(QUIET, true);
  }

  /**
   * Returns a copy with up to ten attachments, which the sender has uploaded to the room and not
   * used in another message. The content may then be empty.
   */
  public NewPost withFiles(List<String> fileIds) {
    return with(FILE_IDS, List.copyOf(fileIds));
  }

  /** Returns a copy with a poll. The content is the question. */
  public NewPost withPoll(NewPoll poll) {
    return with(
        POLL,
        Map.of(
            "options", poll.options(), "multiple", poll.multiple(), "anonymous", poll.anonymous()));
  }

  /** Returns a copy that asks the members to confirm the message. */
  public NewPost requestingConfirmation() {
    return with(CONFIRM, true);
  }

  /** Returns a copy that is a task or an approval. */
  public NewPost withRequest(NewRequest request) {
    return with(REQUEST, request.toWire());
  }

  /** Returns a copy that other members can edit, and that can have 32,768 bytes. */
  public NewPost asNote() {
    return with(NOTE, true);
  }

  /**
   * Returns a copy that forwards a text or file message that the sender can read. The content is
   * then a comment, and may be empty.
   */
  public NewPost forwarding(String sourceRoomId, long seq) {
    return with(FORWARD, Map.of("room_id", sourceRoomId, "seq", seq));
  }

  private NewPost with(String name, Object value) {
    Map<String, Object> more = new TreeMap<>(options);
    more.put(name, value);
    return new NewPost(clientId, roomId, content, messageType, Collections.unmodifiableMap(more));
  }

  public UUID clientId() {
    return clientId;
  }

  public String roomId() {
    return roomId;
  }

  public String content() {
    return content;
  }

  public String messageType() {
    return messageType;
  }

  public @Nullable Long quoteSeq() {
    return (Long) options.get(QUOTE_SEQ);
  }

  public @Nullable Long threadSeq() {
    return (Long) options.get(THREAD_SEQ);
  }

  /** Returns whether this thread reply also appears in the room. */
  public boolean inRoom() {
    return options.containsKey(IN_ROOM);
  }

  public boolean quiet() {
    return options.containsKey(QUIET);
  }

  /** Returns the IDs of the attached files. */
  public List<String> fileIds() {
    return options.get(FILE_IDS) instanceof List<?> ids
        ? ids.stream().map(String.class::cast).toList()
        : List.of();
  }

  public @Nullable NewPoll poll() {
    return options.get(POLL) instanceof Map<?, ?> poll
            && poll.get("options") instanceof List<?> texts
        ? new NewPoll(
            texts.stream().map(String.class::cast).toList(),
            Boolean.TRUE.equals(poll.get("multiple")),
            Boolean.TRUE.equals(poll.get("anonymous")))
        : null;
  }

  /** Returns whether the members are asked to confirm the message. */
  public boolean confirm() {
    return options.containsKey(CONFIRM);
  }

  public @Nullable NewRequest request() {
    return options.get(REQUEST) instanceof Map<?, ?> wire ? NewRequest.fromWire(wire) : null;
  }

  public boolean isNote() {
    return options.containsKey(NOTE);
  }

  public @Nullable ForwardSource forward() {
    return options.get(FORWARD) instanceof Map<?, ?> source
            && source.get("room_id") instanceof String room
            && source.get("seq") instanceof Long seq
        ? new ForwardSource(room, seq)
        : null;
  }

  /** Returns all options except content and type, keyed by their wire names. */
  public Map<String, Object> options() {
    return options;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NewPost post
        && clientId.equals(post.clientId)
        && roomId.equals(post.roomId)
        && content.equals(post.content)
        && messageType.equals(post.messageType)
        && options.equals(post.options);
  }

  @Override
  public int hashCode() {
    return Objects.hash(clientId, roomId);
  }

  @Override
  public String toString() {
    return "NewPost[" + clientId + " to " + roomId + ", " + options.keySet() + "]";
  }
}
