package io.kodama.core.store.postgres;

import io.kodama.core.store.ButtonsJson;
import io.kodama.core.store.MessageExtrasJson;
import io.kodama.core.store.ReactionsJson;
import io.kodama.core.store.postgres.columns.AttachmentColumns;
import io.kodama.core.store.postgres.columns.MessageDetailsCodec;
import io.kodama.model.Message;
import io.kodama.model.Revision;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The row of a new message in {@code message_changes}.
 *
 * @param skipped null for a message that counts as unread
 * @param shownSeq null for a message in the room's main timeline
 */
record MessageDetailRow(Message message, @Nullable Long skipped, @Nullable Long shownSeq) {

  static final Sql INSERT = Sql.of("insert_details");

  /** Binds the parameters of {@link #INSERT}. */
  static void bind(Query statement, Collection<MessageDetailRow> rows) {
    statement.setLongs("room_ids", rows, row -> row.message().roomId().value());
    statement.setLongs("seqs", rows, row -> row.message().seq());
    statement.setLongs("quotes", rows, row -> row.message().placement().quoteSeq());
    statement.setLongs("threads", rows, row -> row.message().placement().threadSeq());
    statement.setFlags("in_rooms", rows, row -> row.message().placement().inRoom());
    statement.setFlags("quiet", rows, row -> row.message().placement().quiet());
    statement.setTexts(
        "mentions", rows, row -> MessageDetailsCodec.write(row.message().mentions()));
    statement.setTexts("files", rows, row -> AttachmentColumns.write(row.message().files()));
    statement.setTexts("buttons", rows, row -> ButtonsJson.write(row.message().buttons()));
    statement.setTexts("extras", rows, row -> MessageExtrasJson.write(row.message().extras()));
    statement.setLongs("skipped", rows, MessageDetailRow::skipped);
    statement.setLongs("shown_seqs", rows, MessageDetailRow::shownSeq);
    statement.setLongs("first_revs", rows, row -> row.revision().rev());
    statement.setTimes("edited", rows, row -> row.revision().editedAt());
    statement.setTexts("summaries", rows, row -> ReactionsJson.write(row.revision().reactions()));
    statement.setTexts(
        "first_replies", rows, row -> MessageDetailsCodec.write(row.revision().replies()));
  }

  private Revision revision() {
    return message.revision();
  }
}
