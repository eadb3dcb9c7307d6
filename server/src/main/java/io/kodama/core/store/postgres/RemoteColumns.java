package io.kodama.core.store.postgres;

import io.kodama.core.store.GivenReaction;
import io.kodama.core.store.MessagePlace;
import io.kodama.model.Message;
import io.kodama.platform.db.Query;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Binds messages to a statement as one array per column. */
final class RemoteColumns {

  private RemoteColumns() {}

  /** Binds the columns of {@code messages}. */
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

  /**
   * Binds the columns of {@code message_changes} that are not retained when a message moves to the
   * external store.
   */
  static void setDetails(Query statement, List<Message> messages) throws SQLException {
    statement.setLongs("room_ids", messages, message -> message.roomId().value());
    statement.setLongs("seqs", messages, Message::seq);
    statement.setLongs("revs", messages, message -> message.revision().rev());
    statement.setTimes("edited", messages, message -> message.revision().editedAt());
    statement.setFlags("deleted", messages, Message::isDeleted);
    statement.setTexts(
        "summaries", messages, message -> ReactionsJson.write(message.revision().reactions()));
    statement.setLongs("quotes", messages, message -> message.placement().quoteSeq());
    statement.setTexts("mentions", messages, message -> MessageDetails.write(message.mentions()));
    statement.setTexts("buttons", messages, message -> ButtonsJson.write(message.buttons()));
  }

  private record Row(MessagePlace place, GivenReaction given) {}

  /** Binds the columns of {@code reactions}. */
  static void setReactions(Query statement, Map<MessagePlace, List<GivenReaction>> reactions)
      throws SQLException {
    List<Row> rows = new ArrayList<>();
    reactions.forEach((place, all) -> all.forEach(given -> rows.add(new Row(place, given))));
    statement.setLongs("reacted_rooms", rows, row -> row.place().roomId().value());
    statement.setLongs("reacted_seqs", rows, row -> row.place().seq());
    statement.setLongs("reacting_users", rows, row -> row.given().userId().value());
    statement.setTexts("reactions", rows, row -> row.given().reaction());
    statement.setLongs("reacted_revs", rows, row -> row.given().rev());
    statement.setFlags("are_on", rows, row -> row.given().on());
  }
}
