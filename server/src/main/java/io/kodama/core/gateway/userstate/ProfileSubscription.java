package io.kodama.core.gateway.userstate;

import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The users whose profile changes a connection with the {@code profiles} feature receives: its own
 * user, and those of its {@code watch_presence} and {@code watch_profiles} frames. Confined to the
 * connection's event loop.
 */
public final class ProfileSubscription {

  static final int MAX_USERS = 5_000;
  static final int MAX_USERS_PER_FRAME = 1_000;

  private static final long[] NONE = {};

  private final UserConnection connection;
  private final ProfileSender sender;

  /** The client fetches the changes up to this version of {@link RecentProfileChanges} itself. */
  private long fetchedVersion;

  /** Sorted. Unboxed, because a large team has millions of these entries. */
  private long[] users = NONE;

  public ProfileSubscription(UserConnection connection, ProfileSender sender) {
    this.connection = connection;
    this.sender = sender;
    this.fetchedVersion = sender.recent().version();
  }

  public void watch(ClientFrame.WatchProfiles frame) {
    long[] next =
        union(frame.replace() ? NONE : users, frame.userIds().stream().mapToLong(UserId::value));
    if (frame.userIds().size() > MAX_USERS_PER_FRAME || next.length > MAX_USERS) {
      connection.reject(
          frame,
          ErrorCode.BAD_REQUEST,
          "user_ids can have at most %d users, and a connection can watch at most %d profiles."
              .formatted(MAX_USERS_PER_FRAME, MAX_USERS),
          null);
      return;
    }
    sendMissedChanges(frame.userIds());
    users = next;
  }

  private static long[] union(long[] known, LongStream added) {
    long[] all = LongStream.concat(Arrays.stream(known), added).toArray();
    Arrays.sort(all);
    int size = 0;
    for (long user : all) {
      if (size == 0 || all[size - 1] != user) {
        all[size++] = user;
      }
    }
    return size == all.length ? all : Arrays.copyOf(all, size);
  }

  /** Sends the changes of these users since the client connected. Call it before watching them. */
  public void sendMissedChanges(List<UserId> added) {
    RecentProfileChanges recent = sender.recent();
    long version = recent.version();
    if (version == fetchedVersion || added.isEmpty() || !connection.wantsProfileChanges()) {
      return;
    }
    List<UserProfile> missed = recent.findAfter(fetchedVersion, added, user -> !watches(user));
    if (missed == null || missed.size() > ProfileSender.MAX_PROFILES_PER_FRAME) {
      fetchedVersion = version;
      connection.send(ServerFrames.state("profiles", null));
    } else {
      sender.send(connection, missed);
    }
  }

  /** Returns the profiles of watched users. */
  List<UserProfile> select(List<UserProfile> profiles) {
    List<UserProfile> watched = List.of();
    for (int i = 0; i < profiles.size(); i++) {
      if (watches(profiles.get(i).user().userId())) {
        watched = watched.isEmpty() ? new ArrayList<>() : watched;
        watched.add(profiles.get(i));
      }
    }
    return watched;
  }

  private boolean watches(UserId user) {
    return connection.isUser(user)
        || connection.watchesPresenceOf(user)
        || Arrays.binarySearch(users, user.value()) >= 0;
  }
}
