package io.kodama.core.user;

import io.kodama.core.store.Profile;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The visibility rule: a guest sees only their own rooms and the current members of those rooms.
 * All other users see every user and channel.
 *
 * <p>The view {@code room_peers} defines the rule, and statements apply it through the SQL
 * fragments {@code user_visible} and {@code channel_visible}. Tokens do not record it, so a change
 * applies to the next request. Thread-safe and blocking.
 */
public record UserVisibility(ChatDatabase database) {
  private static final Sql FILTER_GUESTS = Sql.of("filter_guests");
  private static final Sql FILTER_VISIBLE = Sql.of("filter_visible");
  private static final Sql FIND_VISIBLE_PROFILES = Sql.of("find_visible_profiles");
  private static final Sql FIND_PEERS = Sql.of("find_peers");

  public boolean isGuest(UserId user) {
    return !filterGuests(List.of(user)).isEmpty();
  }

  /** Returns the given users that are guests. */
  public Set<UserId> filterGuests(Collection<UserId> users) {
    return select(database.query(FILTER_GUESTS), users);
  }

  /** Returns whether the user exists and the viewer may see them. */
  public boolean canSee(UserId viewer, UserId user) {
    return !filter(viewer, List.of(user)).isEmpty();
  }

  /** Returns the given users that exist and that the viewer may see. */
  public Set<UserId> filter(UserId viewer, Collection<UserId> users) {
    return select(database.query(FILTER_VISIBLE).set("viewer", viewer), users);
  }

  private static Set<UserId> select(PooledQuery query, Collection<UserId> users) {
    return Set.copyOf(
        query.setLongs("user_ids", users, UserId::value).all(row -> new UserId(row.getLong(1))));
  }

  /**
   * Returns the given users that the viewer may see. A hidden user who wrote in one of the viewer's
   * rooms is returned with an empty profile, so that their messages have an author.
   */
  public List<UserProfile> findProfiles(UserId viewer, Collection<UserId> users) {
    return database
        .query(FIND_VISIBLE_PROFILES)
        .set("viewer", viewer)
        .setLongs("user_ids", users, UserId::value)
        .all(
            row ->
                new UserProfile(
                    UserStore.readUser(row),
                    row.getBoolean("visible") ? ProfileStore.readProfile(row) : Profile.EMPTY));
  }

  /** Returns the given users that each guest may see. Omits guests who see none of them. */
  public Map<UserId, Set<UserId>> filterForGuests(
      Collection<UserId> guests, Collection<UserId> users) {
    return database
        .query(FIND_PEERS)
        .setLongs("guests", guests, UserId::value)
        .setLongs("user_ids", users, UserId::value)
        .toMap(
            row -> new UserId(row.getLong(1)),
            row ->
                Arrays.stream((Long[]) row.getArray(2).getArray())
                    .map(UserId::new)
                    .collect(Collectors.toSet()));
  }

  /** Like {@link UserStore#search}, but among the users that the viewer may see. */
  public List<User> search(UserId viewer, String text, int limit) {
    return isGuest(viewer)
        ? new MemberSearch(database, viewer).inOwnRooms(text, limit)
        : new UserStore(database).search(text, limit);
  }

  /**
   * Like {@link #search}, but returns the members of a room first. The room has no effect unless
   * the viewer is a member, so the order reveals nothing about other rooms.
   */
  public List<User> searchMembersFirst(UserId viewer, RoomId room, String text, int limit) {
    List<User> members = new MemberSearch(database, viewer).inRoom(room, text, limit);
    return members.size() == limit
        ? members
        : Stream.concat(members.stream(), search(viewer, text, limit).stream())
            .distinct()
            .limit(limit)
            .toList();
  }
}
