package io.kodama.bench.workday;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The user profiles that one web app has cached. The member lists provide everyone who shares a
 * small room with the user. Other authors are fetched one by one when they are shown.
 */
final class ProfileCache {

  private static final int CONCURRENT_REQUESTS = 4;

  private final Simulation simulation;
  private final UserApi api;
  private final List<RoomState> rooms;
  private final Set<Integer> fetched = new HashSet<>();

  ProfileCache(Simulation simulation, UserApi api, List<RoomState> rooms) {
    this.simulation = simulation;
    this.api = api;
    this.rooms = rooms;
  }

  /** Fetches the profiles that are not cached. */
  void show(Operation operation, IntStream users) {
    Queue<Integer> missing = new ArrayDeque<>();
    users.filter(user -> !sharesRoom(user) && fetched.add(user)).forEach(missing::add);
    for (int i = 0; i < CONCURRENT_REQUESTS; i++) {
      fetchNext(operation, missing);
    }
  }

  private boolean sharesRoom(int user) {
    List<RoomState> theirs = simulation.users.get(user).rooms();
    for (int slot = 1; slot < rooms.size(); slot++) {
      if (theirs.get(slot).room == rooms.get(slot).room) {
        return true;
      }
    }
    return false;
  }

  private void fetchNext(Operation operation, Queue<Integer> missing) {
    Integer user = missing.poll();
    if (user != null) {
      api.send(
          operation,
          Route.USER,
          "/users/" + simulation.team.users().get(user).userId(),
          "",
          body -> body.path("display_name").asText().equals(Team.displayName(user)),
          reply -> fetchNext(operation, missing));
    }
  }

  /** Marks the individually fetched profiles as stale, after a reconnect. */
  void clear() {
    fetched.clear();
  }
}
