package io.kodama.store.postgres;

import io.kodama.message.Message;
import java.sql.SQLException;
import java.util.List;

/** Hands whole messages to a statement, a list for each column of {@code messages}. */
final class RemoteColumns {

  private RemoteColumns() {}

  static void set(Query statement, List<Message> messages) throws SQLException {
    statement.setLongs("room_ids", messages, message -> message.roomId().value());
    statement.setLongs("seqs", messages, Message::seq);
    statement.setLongs("message_ids", messages, message -> message.messageId().value());
    statement.setLongs("user_ids", messages, message -> message.userId().value());
    statement.setUuids("client_ids", messages, Message::clientId);
    statement.setTexts("types", messages, Message::messageType);
    statement.setTexts("contents", messages, Message::content);
    statement.setTimes("accepted", messages, Message::timestamp);
  }
}
