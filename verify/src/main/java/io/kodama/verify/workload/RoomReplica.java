package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.verify.history.MessageState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One device's replica of a room. Pages, live messages and changes may arrive in any order; for
 * each message the state with the highest {@code rev} wins. The replica is complete up to ({@code
 * seq}, {@code rev}). Thread-safe.
 */
final class RoomReplica {

  private static final int UNKNOWN = -1;
  private static final int PAGE_SIZE = 100;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String room;
  private final TreeMap<Long, ObjectNode> messages = new TreeMap<>();
  private long seq;
  private long rev = UNKNOWN;
  private long newestSeq;
  private long newestRev;

  RoomReplica(String room) {
    this.room = room;
  }

  String room() {
    return room;
  }

  /** Records the room's latest position as reported by the server. */
  synchronized void updateLatest(long lastSeq, long lastRev) {
    newestSeq = Math.max(newestSeq, lastSeq);
    newestRev = Math.max(newestRev, lastRev);
  }

  /** Returns the next sync request, or null if nothing is known to be missing. */
  synchronized @Nullable ObjectNode nextRequest() {
    ObjectNode request = JSON.createObjectNode().put("room_id", room).put("limit", PAGE_SIZE);
    if (rev == UNKNOWN || seq < newestSeq) {
      return request.put("type", "sync").put("after_seq", seq);
    }
    return rev < newestRev ? request.put("type", "sync_changes").put("after_rev", rev) : null;
  }

  /** Applies a live message if it is the next one in sequence. */
  synchronized void applyMessage(ObjectNode message) {
    long at = message.path("seq").asLong();
    newestSeq = Math.max(newestSeq, at);
    if (rev != UNKNOWN && at == seq + 1) {
      put(message);
      seq = at;
    }
  }

  /** Applies a history page. Merged pages are current up to the lowest {@code rev} among them. */
  synchronized void applyPage(JsonNode page) {
    for (JsonNode message : page.path("messages")) {
      put((ObjectNode) message);
      seq = Math.max(seq, message.path("seq").asLong());
    }
    long read = page.path("rev").asLong();
    newestRev = Math.max(newestRev, read);
    rev = rev == UNKNOWN ? read : Math.min(rev, read);
    newestSeq = Math.max(newestSeq, page.path("has_more").asBoolean() ? seq + 1 : seq);
  }

  synchronized void applyChanges(JsonNode changes) {
    long to = changes.path("rev").asLong();
    newestRev = Math.max(newestRev, changes.path("has_more").asBoolean() ? to + 1 : to);
    if (rev == UNKNOWN || to <= rev || changes.path("after_rev").asLong() > rev) {
      return;
    }
    changes.path("messages").forEach(message -> put((ObjectNode) message));
    rev = to;
  }

  private void put(ObjectNode message) {
    long at = message.path("seq").asLong();
    ObjectNode existing = messages.get(at);
    if (existing == null || existing.path("rev").asLong() < message.path("rev").asLong()) {
      message.path("reactions").forEach(one -> carryOverMine((ObjectNode) one, existing));
      messages.put(at, message);
    }
  }

  /**
   * Carries the {@code mine} flag over from the previous state. The server sends it only to the
   * user for whom it changed.
   */
  private static void carryOverMine(ObjectNode reaction, @Nullable ObjectNode existing) {
    if (!reaction.has("mine")) {
      boolean before = false;
      if (existing != null) {
        for (JsonNode known : existing.path("reactions")) {
          before |= known.path("reaction").equals(reaction.path("reaction")) && isMine(known);
        }
      }
      reaction.put("mine", before);
    }
  }

  private static boolean isMine(JsonNode reaction) {
    return reaction.path("mine").asBoolean();
  }

  synchronized boolean isAt(long lastSeq, long lastRev) {
    return seq == lastSeq && rev == lastRev;
  }

  synchronized long seq() {
    return seq;
  }

  synchronized long rev() {
    return rev;
  }

  /** Returns the latest messages, newest first. */
  synchronized List<ObjectNode> newest(int limit) {
    return messages.headMap(seq, true).descendingMap().values().stream()
        .limit(limit)
        .map(ObjectNode::deepCopy)
        .toList();
  }

  /** Returns the message with a client ID, or null if it has not arrived. Do not modify it. */
  synchronized @Nullable ObjectNode find(String clientId) {
    return messages.descendingMap().values().stream()
        .filter(message -> message.path("client_id").asText().equals(clientId))
        .findFirst()
        .orElse(null);
  }

  synchronized List<MessageState> states(MessageNumbers numbers, MarkedTexts wordings) {
    return messages.headMap(seq, true).values().stream()
        .map(message -> state(message, numbers, wordings))
        .toList();
  }

  private static MessageState state(
      ObjectNode message, MessageNumbers numbers, MarkedTexts wordings) {
    boolean deleted = message.path("message_type").asText().equals("deleted");
    return new MessageState(
        message.path("seq").asLong(),
        numbers.number(message.path("client_id").asText()),
        message.path("rev").asLong(),
        deleted ? MessageState.NONE : wordings.findFirst(message.path("content").asText()),
        ownReactions(message),
        canonicalText(message));
  }

  /** Returns the reading user's own reactions. */
  static List<String> ownReactions(JsonNode message) {
    List<String> own = new ArrayList<>();
    for (JsonNode reaction : message.path("reactions")) {
      if (isMine(reaction)) {
        own.add(reaction.path("reaction").asText());
      }
    }
    return own;
  }

  /** Returns a canonical form of the message, in which absent and null fields are equivalent. */
  private static String canonicalText(ObjectNode message) {
    Map<String, String> fields = new TreeMap<>();
    message
        .properties()
        .forEach(
            field -> {
              if (!field.getKey().equals("type") && !field.getValue().isNull()) {
                fields.put(field.getKey(), field.getValue().toString());
              }
            });
    return fields.toString();
  }
}
