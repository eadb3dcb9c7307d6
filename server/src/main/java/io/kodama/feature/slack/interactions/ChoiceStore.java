package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.Ids;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Finds the users and rooms that a user may select: those that the user can see, and those that the
 * bot preselected. Thread-safe and blocking.
 */
record ChoiceStore(ChatDatabase database, UserId viewer) {

  private static final Sql FILTER_USERS = Sql.of("filter_users");
  private static final Sql FILTER_ROOMS = Sql.of("filter_rooms");

  /** Returns the Slack ID of each value that the menu offers, by Kodama ID. */
  Map<String, String> findSlackIds(JsonNode menu, List<String> values) {
    boolean selectsUsers = menu.path("source").asText().equals("users");
    PooledQuery query =
        database
            .query(selectsUsers ? FILTER_USERS : FILTER_ROOMS)
            .set("viewer", viewer)
            .setLongs("ids", values, ChoiceStore::parse)
            .setLongs(
                "initial", menu.path("initial").valueStream().toList(), id -> parse(id.asText()));
    return selectsUsers
        ? query.toMap(row -> row.getString(1), row -> SlackIds.user(new UserId(row.getLong(1))))
        : query
            .setTexts("types", menu.path("room_types").valueStream().toList(), JsonNode::asText)
            .toMap(row -> row.getString(1), ChoiceStore::readConversation);
  }

  /** A bot cannot post in the direct room of two users, so it receives the other user instead. */
  private static String readConversation(ResultSet row) throws SQLException {
    long peer = row.getLong(3);
    return peer != 0
        ? SlackIds.user(new UserId(peer))
        : SlackIds.channel(
            new RoomId(row.getLong(1)),
            RoomType.valueOf(row.getString(2).toUpperCase(Locale.ROOT)));
  }

  private static long parse(String id) {
    return Ids.parse(id).orElse(0L);
  }
}
