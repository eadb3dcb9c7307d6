package io.kodama.core.records;

import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.StringRowsJson;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Reads the record of a current message, or of a snapshot in a legal hold or a report. */
public record MessageRecordReader(MessageChangeStore changes) {

  private static final int PAGE_SIZE = 1_000;

  /** Adds the responses to a message. Reactions whose users the message lists cost no query. */
  public MessageRecord read(Message message) {
    List<Response> responses = new ArrayList<>();
    for (Reaction one : message.revision().reactions()) {
      reactors(message, one)
          .forEach(user -> responses.add(Response.reaction(user, one.reaction())));
    }
    changes
        .listPublicResponses(message.roomId(), List.of(message))
        .forEach(one -> responses.add(Response.of(one)));
    return new MessageRecord(message, responses);
  }

  private List<UserId> reactors(Message message, Reaction reaction) {
    if (reaction.count() == reaction.userIds().size()) {
      return reaction.userIds().reversed();
    }
    List<UserId> users = new ArrayList<>();
    String cursor = null;
    do {
      Slice<UserId> page =
          changes.listReactors(
              message.roomId(), message.seq(), reaction.reaction(), cursor, PAGE_SIZE);
      users.addAll(page.items());
      cursor = page.nextCursor();
    } while (cursor != null);
    return users.reversed();
  }

  /**
   * Reads a row that starts with the message's room, seq, ID and author, followed by <code>
   * {snapshot}</code>.
   */
  public static MessageRecord readSnapshot(ResultSet row) throws SQLException {
    Message message = Rows.messageWithDetails(row);
    return new MessageRecord(
        message,
        StringRowsJson.read(
            row.getString("responses"),
            one ->
                Response.of(
                    new OwnReaction(
                        message.seq(),
                        one.get(1),
                        new UserId(Long.parseLong(one.get(0))),
                        Integer.parseInt(one.get(2))))));
  }
}
