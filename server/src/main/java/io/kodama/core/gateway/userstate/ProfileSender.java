package io.kodama.core.gateway.userstate;

import io.kodama.core.gateway.ports.ConnectionIndex;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.user.ProfileStore.UserProfile;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends changed profiles in {@code people} frames. A connection with a {@link ProfileSubscription}
 * receives those of its watched users, and any other that set {@code people} receives all.
 */
public record ProfileSender(
    ConnectionIndex<? extends UserConnection> connections,
    GuestFilter guests,
    RecentProfileChanges recent) {

  static final int MAX_PROFILES_PER_FRAME = 200;

  public ProfileSender(ConnectionIndex<? extends UserConnection> connections, GuestFilter guests) {
    this(connections, guests, new RecentProfileChanges(RecentProfileChanges.DEFAULT_CAPACITY));
  }

  /** Call from one thread, with at most {@link #MAX_PROFILES_PER_FRAME} profiles. */
  void publish(List<UserProfile> changed) {
    recent.add(changed);
    byte[] frame = ServerFrames.people(changed);
    Consumer<UserConnection> send =
        connection -> {
          if (!connection.wantsProfileChanges()) {
            return;
          }
          ProfileSubscription subscription = connection.profiles();
          List<UserProfile> wanted = subscription == null ? changed : subscription.select(changed);
          if (wanted.size() == changed.size() && !guests.appliesTo(connection)) {
            connection.send(frame);
          } else {
            send(connection, wanted);
          }
        };
    connections.forEachOnLoop(send);
  }

  /** Sends the profiles that the connection's user may see. Call on its event loop. */
  void send(UserConnection connection, List<UserProfile> profiles) {
    if (profiles.isEmpty() || !guests.appliesTo(connection)) {
      sendUnlessEmpty(connection, profiles);
      return;
    }
    guests.filter(
        connection,
        profiles.stream().map(one -> one.user().userId()).toList(),
        visible ->
            sendUnlessEmpty(
                connection,
                profiles.stream().filter(one -> visible.contains(one.user().userId())).toList()),
        () -> {});
  }

  private static void sendUnlessEmpty(UserConnection connection, List<UserProfile> profiles) {
    if (!profiles.isEmpty()) {
      connection.send(ServerFrames.people(profiles));
    }
  }
}
