package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.cassandra.Partitions.Part;
import io.kodama.core.store.cassandra.Partitions.Revs;
import io.kodama.core.store.cassandra.Partitions.Span;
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
 * Prepares and binds the statements of {@link Cql}, and maps result rows to messages. Values are
 * bound in the order of the CQL file.
 */
final class Statements {

  private final PreparedStatement putMessage;
  private final PreparedStatement putClientId;
  private final PreparedStatement putChange;
  private final PreparedStatement run;
  private final PreparedStatement at;
  private final PreparedStatement changes;
  private final PreparedStatement find;
  private final PreparedStatement erase;
  private final PreparedStatement forgetMessages;
  private final PreparedStatement forgetChanges;
  private final PreparedStatement forgetClientIds;
  private final PreparedStatement answers;

  Statements(CqlSession session, Cql cql) {
    putMessage = session.prepare(cql.statement("put_message"));
    putClientId = session.prepare(cql.statement("put_client_id"));
    putChange = session.prepare(cql.statement("put_change"));
    run = session.prepare(cql.statement("run"));
    at = session.prepare(cql.statement("at"));
    changes = session.prepare(cql.statement("changes"));
    find = session.prepare(cql.statement("find"));
    erase = session.prepare(cql.statement("erase"));
    forgetMessages = session.prepare(cql.statement("forget_messages"));
    forgetChanges = session.prepare(cql.statement("forget_changes"));
    forgetClientIds = session.prepare(cql.statement("forget_client_ids"));
    answers = session.prepare(cql.statement("answers"));
  }

  BoundStatement putMessage(long number, Message message, String details) {
    return putMessage.bind(
        message.roomId().value(),
        Partitions.partOf(message.seq()),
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
    Span span = Span.of(MessagePlace.of(message));
    long id = ClientIdHash.of(MessageKey.of(message));
    return putClientId.bind(span.room().value(), span.span(), id, message.seq(), number);
  }

  BoundStatement putChange(long number, Message message) {
    Revs revs = Revs.of(message);
    return putChange.bind(
        revs.room().value(), revs.part(), message.revision().rev(), message.seq(), number);
  }

  BoundStatement changes(Revs revs, long afterRev, long toRev) {
    return changes.bind(revs.room().value(), revs.part(), afterRev, toRev);
  }

  BoundStatement run(Part part, long fromSeq, long toSeq) {
    return run.bind(part.room().value(), part.part(), fromSeq, toSeq);
  }

  BoundStatement at(Part part, List<Long> seqs) {
    return at.bind(part.room().value(), part.part(), seqs);
  }

  /** Returns a query for the positions of the given client ID hashes, without message content. */
  BoundStatement find(Span span, List<Long> ids) {
    return find.bind(span.room().value(), span.span(), ids);
  }

  BoundStatement erase(long number, MessagePlace place) {
    return erase.bind(number, place.roomId().value(), Partitions.partOf(place.seq()), place.seq());
  }

  BoundStatement forget(long number, Part part) {
    return forgetMessages.bind(number, part.room().value(), part.part());
  }

  BoundStatement forget(long number, Revs revs) {
    return forgetChanges.bind(number, revs.room().value(), revs.part());
  }

  BoundStatement forget(long number, Span span) {
    return forgetClientIds.bind(number, span.room().value(), span.span());
  }

  BoundStatement answers() {
    return answers.bind();
  }

  /**
   * Returns whether the row holds a message. An erased row has an empty type and may have no other
   * columns.
   */
  static boolean isMessage(Row row) {
    return !row.isNull("message_id") && !"".equals(row.getString("type"));
  }

  static Message message(Row row) {
    return Details.read(text(row), details(row));
  }

  static MessagePlace place(Row row) {
    return new MessagePlace(new RoomId(row.getLong("room")), row.getLong("seq"));
  }

  static String details(Row row) {
    return Objects.requireNonNullElse(row.getString("details"), "");
  }

  private static Message text(Row row) {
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
