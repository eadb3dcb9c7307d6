package io.kodama.core.store.postgres;

import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Queues link preview jobs in the transaction that stores or edits a message. */
final class LinkPreviewQueue {
  /** For messages that were inserted earlier in the same round trip. */
  static final Sql QUEUE_INSERTED = Sql.of("queue_inserted");

  private static final Sql QUEUE_MESSAGES = Sql.of("queue_messages");

  private LinkPreviewQueue() {}

  static boolean needsJob(Draft draft) {
    return !draft.imported() && mayHaveLink(draft.messageType(), draft.content());
  }

  static boolean needsJobAfterEdit(Message message) {
    return !message.extras().linksRemoved()
        && (!message.extras().links().isEmpty()
            || mayHaveLink(message.messageType(), message.content()));
  }

  private static boolean mayHaveLink(String type, String content) {
    return MessageText.isText(type) && content.contains("://");
  }

  static void add(Connection connection, List<Message> messages) throws SQLException {
    if (!messages.isEmpty()) {
      QUEUE_MESSAGES
          .on(connection)
          .setLongs("room_ids", messages, message -> message.roomId().value())
          .setLongs("seqs", messages, Message::seq)
          .setLongs("user_ids", messages, message -> message.userId().value())
          .setFlags("have_links", messages, message -> !message.extras().links().isEmpty())
          .update();
    }
  }
}
