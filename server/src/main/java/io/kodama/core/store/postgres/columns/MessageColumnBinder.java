package io.kodama.core.store.postgres.columns;

import io.kodama.core.store.ButtonsJson;
import io.kodama.core.store.MemberReaction;
import io.kodama.core.store.MessageExtrasJson;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.ReactionsJson;
import io.kodama.model.Message;
import io.kodama.platform.db.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Binds messages to a statement as one array per column. */
public final class MessageColumnBinder {

  private MessageColumnBinder() {}

  /** Binds the columns of {@code messages}. */
  public static void bind(Query statement, List<Message> messages) {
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
  public static void bindDetails(Query statement, List<Message> messages) {
    statement.setLongs("room_ids", messages, message -> message.roomId().value());
    statement.setLongs("seqs", messages, Message::seq);
    statement.setLongs("revs", messages, message -> message.revision().rev());
    statement.setTimes("edited", messages, message -> message.revision().editedAt());
    statement.setFlags("deleted", messages, Message::isDeleted);
    statement.setTexts(
        "summaries", messages, message -> ReactionsJson.write(message.revision().reactions()));
    statement.setLongs("quotes", messages, message -> message.placement().quoteSeq());
    statement.setTexts(
        "mentions", messages, message -> MessageDetailsCodec.write(message.mentions()));
    statement.setTexts("buttons", messages, message -> ButtonsJson.write(message.buttons()));
    statement.setTexts("extras", messages, message -> MessageExtrasJson.write(message.extras()));
  }

  private record Row(MessagePosition position, MemberReaction reaction) {}

  /** Binds the columns of {@code reactions}. */
  public static void bindReactions(
      Query statement, Map<MessagePosition, List<MemberReaction>> reactions) {
    List<Row> rows = new ArrayList<>();
    reactions.forEach(
        (position, all) -> all.forEach(reaction -> rows.add(new Row(position, reaction))));
    statement.setLongs("reacted_rooms", rows, row -> row.position().roomId().value());
    statement.setLongs("reacted_seqs", rows, row -> row.position().seq());
    statement.setLongs("reacting_users", rows, row -> row.reaction().userId().value());
    statement.setTexts("reactions", rows, row -> row.reaction().reaction());
    statement.setLongs("reacted_revs", rows, row -> row.reaction().rev());
    statement.setFlags("are_on", rows, row -> row.reaction().on());
  }
}
