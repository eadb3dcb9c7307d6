package io.kodama.core.gateway.rooms;

import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras.GroupMention;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one room that mention many users, as its connections last received them. It
 * distinguishes an edit from the changes that leave mentions alone, such as reactions. Thread-safe.
 */
final class AnnouncedMentions {

  /** The next change of an older message is treated as an edit. */
  private static final int MAX_MESSAGES = 256;

  private record Text(
      @Nullable Instant editedAt, List<Mention> mentions, List<GroupMention> groupMentions) {
    static Text of(Message message) {
      return new Text(
          message.revision().editedAt(), message.mentions(), message.extras().groupMentions());
    }
  }

  private final LinkedHashMap<Long, Text> bySeq = new LinkedHashMap<>();

  /** Returns whether a change may have added or removed a mention of many users. */
  synchronized boolean isOutdated(Message message) {
    Text known = bySeq.isEmpty() ? null : bySeq.get(message.seq());
    return known == null
        ? message.mentionsMany()
        : !message.isDeleted() && !known.equals(Text.of(message));
  }

  synchronized void record(Message message) {
    bySeq.remove(message.seq());
    if (message.mentionsMany()) {
      bySeq.put(message.seq(), Text.of(message));
    }
    if (bySeq.size() > MAX_MESSAGES) {
      bySeq.pollFirstEntry();
    }
  }
}
