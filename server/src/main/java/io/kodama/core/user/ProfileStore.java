package io.kodama.core.user;

import io.kodama.core.store.Profile;
import io.kodama.core.store.Profile.Status;
import io.kodama.core.store.Profile.WorkingHours;
import io.kodama.core.store.ProfileField;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.image.DefaultAvatar;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** User profiles and avatars. Each write is one transaction. */
public record ProfileStore(ChatDatabase database) {

  private static final Sql FIND_PROFILES = Sql.of("find_profiles");
  private static final Sql FIND_USER_PROFILES = Sql.of("find_user_profiles");
  private static final Sql LOCK = Sql.of("lock_profile");
  private static final Sql UPSERT_PROFILE = Sql.of("upsert_profile");
  private static final Sql DELETE_AVATAR = Sql.of("delete_avatar");
  private static final Sql INSERT_AVATAR = Sql.of("insert_avatar");
  private static final Sql FIND_AVATAR = Sql.of("find_avatar");
  private static final Sql LIST_CHANGED_AFTER = Sql.of("list_profiles_changed_after");

  /** Returns the profiles of bots, guests, deactivated users and users who have filled one in. */
  public Map<UserId, Profile> findProfiles(Collection<UserId> users) {
    return users.isEmpty()
        ? Map.of()
        : database.autocommit("read profiles", connection -> findProfiles(connection, users));
  }

  private static Map<UserId, Profile> findProfiles(Connection connection, Collection<UserId> users)
      throws SQLException {
    return FIND_PROFILES
        .on(connection)
        .setLongs("user_ids", users, UserId::value)
        .toMap(row -> new UserId(row.getLong("user_id")), ProfileStore::readProfile);
  }

  /** Reads the columns of the SQL fragment {@code profile}. */
  public static Profile readProfile(ResultSet row) throws SQLException {
    return new Profile(
        row.getString("reading"),
        readStatus(row),
        readWorkingHours(row),
        row.getString("picture_id"),
        ProfileDetailsStore.read(row),
        row.getBoolean("is_bot"),
        row.getBoolean("deactivated"),
        row.getBoolean("is_guest"));
  }

  private static @Nullable Status readStatus(ResultSet row) throws SQLException {
    String emoji = row.getString("status_emoji");
    String text = row.getString("status_text");
    return emoji == null && text == null
        ? null
        : new Status(emoji, text, SqlValues.instantOrNull(row, "status_until"));
  }

  private static @Nullable WorkingHours readWorkingHours(ResultSet row) throws SQLException {
    String days = row.getString("work_days");
    return days == null
        ? null
        : new WorkingHours(
            Rows.decodeDays(days),
            row.getObject("work_from", LocalTime.class),
            row.getObject("work_to", LocalTime.class),
            ZoneId.of(row.getString("time_zone")));
  }

  /** Returns users with their public profiles. Omits users that do not exist. */
  public List<UserProfile> findUserProfiles(Collection<UserId> users) {
    return database
        .query(FIND_USER_PROFILES)
        .setLongs("user_ids", users, UserId::value)
        .all(row -> new UserProfile(UserStore.readUser(row), readProfile(row)));
  }

  /** Updates the non-null fields. Returns empty if the user does not exist. */
  public Optional<UserProfile> update(UserId user, Update change) {
    return database.transact(
        "change profile of user " + user,
        connection -> {
          if (!lock(connection, user)) {
            return Optional.empty();
          }
          Profile before = getProfile(connection, user);
          Profile after = applyUpdate(before, change);
          if (!after.equals(before)) {
            write(connection, user, after);
          }
          new ProfileDetailsStore(connection).edit(user, change.details());
          if (change.displayName() != null || !Objects.equals(before.reading(), after.reading())) {
            String name =
                change.displayName() == null
                    ? getUser(connection, user).displayName()
                    : change.displayName();
            UserStore.rename(connection, user, name);
          }
          return Optional.of(new UserProfile(getUser(connection, user), after));
        });
  }

  private static Profile applyUpdate(Profile before, Update change) {
    String reading = change.reading();
    Status status = change.status();
    WorkingHours hours = change.workingHours();
    return new Profile(
        reading == null ? before.reading() : reading.isEmpty() ? null : reading,
        status == null
            ? before.status()
            : status.emoji() == null && status.text() == null ? null : status,
        hours == null ? before.workingHours() : hours.days().isEmpty() ? null : hours,
        before.pictureId(),
        before.details().edit(change.details()),
        before.bot(),
        before.deactivated(),
        before.guest());
  }

  /** Sets those of each user's fields that are empty. */
  public void fillDetails(Map<UserId, Map<ProfileField, String>> texts) {
    database.transact(
        "fill in profiles",
        connection ->
            new ProfileDetailsStore(connection)
                .change(
                    texts.keySet(),
                    (user, details) -> details.fill(texts.getOrDefault(user, Map.of()))));
  }

  /** Replaces a user's avatar, or removes it if the argument is null. */
  public Optional<UserProfile> setAvatar(UserId user, @Nullable Avatar avatar) {
    return database.transact(
        "change avatar of user " + user,
        connection -> {
          if (!lock(connection, user)) {
            return Optional.empty();
          }
          Profile before = getProfile(connection, user);
          String id = avatar == null ? null : avatar.id();
          Profile after =
              new Profile(
                  before.reading(),
                  before.status(),
                  before.workingHours(),
                  id,
                  before.details(),
                  before.bot(),
                  before.deactivated(),
                  before.guest());
          if (!after.equals(before)) {
            replaceAvatar(connection, user, avatar);
            write(connection, user, after);
          }
          return Optional.of(new UserProfile(getUser(connection, user), after));
        });
  }

  private static void replaceAvatar(Connection connection, UserId user, @Nullable Avatar avatar)
      throws SQLException {
    DELETE_AVATAR.on(connection).set("user_id", user).update();
    if (avatar != null) {
      INSERT_AVATAR
          .on(connection)
          .set("picture_id", avatar.id())
          .set("user_id", user)
          .set("small", avatar.small())
          .set("large", avatar.large())
          .update();
    }
  }

  private static boolean lock(Connection connection, UserId user) throws SQLException {
    return LOCK.on(connection).set("user_id", user).exists();
  }

  private static Profile getProfile(Connection connection, UserId user) throws SQLException {
    return findProfiles(connection, List.of(user)).getOrDefault(user, Profile.EMPTY);
  }

  private static User getUser(Connection connection, UserId user) throws SQLException {
    return UserStore.findAll(connection, List.of(user)).getFirst();
  }

  private static void write(Connection connection, UserId user, Profile profile)
      throws SQLException {
    Status status = profile.status();
    WorkingHours hours = profile.workingHours();
    boolean changed =
        UPSERT_PROFILE
            .on(connection)
            .set("user_id", user)
            .set("reading", profile.reading())
            .set("work_days", hours == null ? null : Rows.encodeDays(hours.days()))
            .set("work_from", hours == null ? null : hours.from())
            .set("work_to", hours == null ? null : hours.to())
            .set("time_zone", hours == null ? null : hours.zone().getId())
            .set("picture_id", profile.pictureId())
            .set("status_emoji", status == null ? null : status.emoji())
            .set("status_text", status == null ? null : status.text())
            .set("status_until", status == null ? null : status.until())
            .updateAny();
    if (changed) {
      new StoreEvent.UsersChanged(List.of(user)).publish(connection);
    }
  }

  /** Returns the bytes of an avatar that is currently in use. */
  public Optional<byte[]> findAvatar(String pictureId, boolean large) {
    if (pictureId.equals(DefaultAvatar.ID)) {
      return Optional.of(DefaultAvatar.jpeg(large));
    }
    return database
        .query(FIND_AVATAR)
        .set("picture_id", pictureId)
        .set("large", large)
        .one(row -> row.getBytes(1));
  }

  /** Returns the users whose name or profile has changed since a {@code pg_snapshot} was taken. */
  public List<UserId> listChangedAfter(String snapshot) {
    return database
        .query(LIST_CHANGED_AFTER)
        .set("snapshot", snapshot)
        .all(row -> new UserId(row.getLong(1)));
  }

  public Profile getProfile(UserId user) {
    return findProfiles(List.of(user)).getOrDefault(user, Profile.EMPTY);
  }

  /** A user and the user's public profile. */
  public record UserProfile(User user, Profile profile) {}

  /**
   * The fields to update.
   *
   * @param reading an empty string removes it
   * @param status a status without emoji and text removes it
   * @param workingHours a value without days removes them
   * @param details an empty string removes a field
   */
  public record Update(
      @Nullable String displayName,
      @Nullable String reading,
      @Nullable Status status,
      @Nullable WorkingHours workingHours,
      Map<ProfileField, String> details) {

    /** An update that keeps the job title, department and phone number. */
    public Update(
        @Nullable String displayName,
        @Nullable String reading,
        @Nullable Status status,
        @Nullable WorkingHours workingHours) {
      this(displayName, reading, status, workingHours, Map.of());
    }
  }

  /** A JPEG avatar in two sizes. The ID is unique to these bytes. */
  public record Avatar(String id, ByteBuffer small, ByteBuffer large) {}
}
