package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.cassandra.Partitions.ChangePartition;
import io.kodama.core.store.cassandra.Partitions.ClientIdPartition;
import io.kodama.core.store.cassandra.Partitions.MessagePartition;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * Prepares and binds the statements of {@link CqlTemplates}, and maps result rows to messages.
 * Values are bound in the order of the CQL file.
 */
final class CassandraStatements {

  private final PreparedStatement putMessage;
  private final PreparedStatement putClientId;
  private final PreparedStatement putChange;
  private final PreparedStatement readRange;
  private final PreparedStatement readAt;
  private final PreparedStatement changes;
  private final PreparedStatement findClientIds;
  private final PreparedStatement erase;
  private final PreparedStatement deleteMessages;
  private final PreparedStatement deleteChanges;
  private final PreparedStatement deleteClientIds;
  private final PreparedStatement healthCheck;

  CassandraStatements(CqlSession session, CqlTemplates cql) {
    putMessage = session.prepare(cql.statement("put_message"));
    putClientId = session.prepare(cql.statement("put_client_id"));
    putChange = session.prepare(cql.statement("put_change"));
    readRange = session.prepare(cql.statement("run"));
    readAt = session.prepare(cql.statement("at"));
    changes = session.prepare(cql.statement("changes"));
    findClientIds = session.prepare(cql.statement("find"));
    erase = session.prepare(cql.statement("erase"));
    deleteMessages = session.prepare(cql.statement("forget_messages"));
    deleteChanges = session.prepare(cql.statement("forget_changes"));
    deleteClientIds = session.prepare(cql.statement("forget_client_ids"));
    healthCheck = session.prepare(cql.statement("answers"));
  }

  BoundStatement putMessage(long number, Message message, String details) {
    return putMessage.bind(
        message.roomId().value(),
        Partitions.messageBucket(message.seq()),
        message.seq(),
        message.messageId().value(),
        message.userId().value(),
        message.clientId(),
        message.timestamp(),
        message.messageType(),
        message.content(),
        details,
        number);
  }

  BoundStatement putClientId(long number, Message message) {
    ClientIdPartition span = ClientIdPartition.of(MessagePosition.of(message));
    long id = ClientIdHash.of(MessageKey.of(message));
    return putClientId.bind(span.room().value(), span.span(), id, message.seq(), number);
  }

  BoundStatement putChange(long number, Message message) {
    ChangePartition changePartition = ChangePartition.of(message);
    return putChange.bind(
        changePartition.room().value(),
        changePartition.part(),
        message.revision().rev(),
        message.seq(),
        number);
  }

  BoundStatement changes(ChangePartition changePartition, long afterRev, long toRev) {
    return changes.bind(changePartition.room().value(), changePartition.part(), afterRev, toRev);
  }

  BoundStatement readRange(MessagePartition part, long fromSeq, long toSeq) {
    return readRange.bind(part.room().value(), part.part(), fromSeq, toSeq);
  }

  BoundStatement readAt(MessagePartition part, List<Long> seqs) {
    return readAt.bind(part.room().value(), part.part(), seqs);
  }

  /** Returns a query for the positions of the given client ID hashes, without message content. */
  BoundStatement findClientIds(ClientIdPartition span, List<Long> ids) {
    return findClientIds.bind(span.room().value(), span.span(), ids);
  }

  BoundStatement erase(long number, MessagePosition position) {
    return erase.bind(
        number,
        position.roomId().value(),
        Partitions.messageBucket(position.seq()),
        position.seq());
  }

  BoundStatement deletePartition(long number, MessagePartition part) {
    return deleteMessages.bind(number, part.room().value(), part.part());
  }

  BoundStatement deletePartition(long number, ChangePartition changePartition) {
    return deleteChanges.bind(number, changePartition.room().value(), changePartition.part());
  }

  BoundStatement deletePartition(long number, ClientIdPartition span) {
    return deleteClientIds.bind(number, span.room().value(), span.span());
  }

  BoundStatement healthCheck() {
    return healthCheck.bind();
  }

  /**
   * Returns whether the row holds a message. An erased row has an empty type and may have no other
   * columns.
   */
  static boolean isMessage(Row row) {
    return !row.isNull("message_id") && !"".equals(row.getString("type"));
  }

  static Message toMessage(Row row) {
    return MessageDetailsCodec.read(toPlainMessage(row), details(row));
  }

  static MessagePosition toPosition(Row row) {
    return new MessagePosition(new RoomId(row.getLong("room")), row.getLong("seq"));
  }

  static String details(Row row) {
    return Objects.requireNonNullElse(row.getString("details"), "");
  }

  private static Message toPlainMessage(Row row) {
    return new Message(
        new RoomId(row.getLong("room")),
        row.getLong("seq"),
        new MessageId(row.getLong("message_id")),
        new UserId(row.getLong("user_id")),
        value(row, "client_id", UUID.class),
        value(row, "type", String.class),
        value(row, "content", String.class),
        value(row, "sent_at", Instant.class));
  }

  private static <T> T value(Row row, String column, Class<T> type) {
    return Objects.requireNonNull(row.get(column, type), column);
  }
}
