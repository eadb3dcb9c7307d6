package io.kodama.feature.slack.api;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.util.List;
import java.util.Optional;

/** Finds rooms by name, ignoring case and treating spaces as hyphens. Names are not unique. */
public record ChannelNameStore(Database database) {
  private static final Sql LIST_JOINED = Sql.of("list_joined_by_name");
  private static final Sql LIST_CHANNELS = Sql.of("list_channels_by_name");

  private static final Sql LIST_REFERENCED = Sql.of("list_referenced_channels");

  public record Channel(RoomId id, String name) {}

  public static String normalize(String name) {
    return SqlValues.nameKey(name).replace(' ', '-');
  }

  /** Returns up to two rooms of a user with this name. Archived rooms come last. */
  public List<RoomId> listJoined(UserId user, String name) {
    return database
        .query(LIST_JOINED)
        .set("user_id", user)
        .set("name", normalize(name))
        .all(row -> new RoomId(row.getLong(1)));
  }

  /** Returns any public channel with this name. */
  public Optional<RoomId> findChannel(String name) {
    return listChannels(name).stream().findFirst();
  }

  /** Returns up to two public channels with this name. Archived ones come last. */
  List<RoomId> listChannels(String name) {
    return database
        .query(LIST_CHANNELS)
        .set("name", normalize(name))
        .all(row -> new RoomId(row.getLong(1)));
  }

  /**
   * Returns the public channels that the viewer may see and that have one of these IDs or
   * normalized names. Open channels come first, then those of the viewer, then the oldest.
   */
  public List<Channel> listReferenced(UserId viewer, List<RoomId> ids, List<String> names) {
    return database
        .query(LIST_REFERENCED)
        .set("viewer", viewer)
        .setLongs("room_ids", ids, RoomId::value)
        .setTexts("names", names, name -> name)
        .all(row -> new Channel(new RoomId(row.getLong(1)), row.getString(2)));
  }
}
