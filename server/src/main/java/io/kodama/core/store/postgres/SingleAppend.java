package io.kodama.core.store.postgres;

import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Stores one draft of plain text with one statement. Below a few thousand messages per second, most
 * batches are such a draft, and starting the statements of {@link AppendBatch} would cost
 * PostgreSQL more than storing it.
 *
 * <p>Never waits for a room and never rejects a draft. Every unusual case is left to {@link
 * AppendBatch}.
 */
record SingleAppend(ChatDatabase database, LongSupplier ids) {

  private static final Sql APPEND = Sql.of("append_single_message");

  /** Returns the new message, or empty if nothing was stored. */
  Optional<Message> tryAppend(Draft draft) {
    if (LinkPreviewQueue.needsJob(draft)
        || !new MessageDetailBatch(List.of(draft), database.presence()).isEmpty()) {
      return Optional.empty();
    }
    return database.autocommit(
        APPEND.name(),
        connection -> {
          MessageId id = new MessageId(ids.getAsLong());
          return APPEND
              .on(connection)
              .set("room_id", draft.roomId())
              .set("user_id", draft.userId())
              .set("client_id", draft.clientId().toString())
              .set("message_id", id)
              .set("type", draft.messageType())
              .set("content", draft.content())
              .set("accepted_at", AppendBatch.timestamp(draft))
              .one(row -> AppendBatch.toMessage(draft, id, row.getLong(1)));
        });
  }
}
