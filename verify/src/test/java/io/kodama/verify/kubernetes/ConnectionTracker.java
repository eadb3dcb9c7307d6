package io.kodama.verify.kubernetes;

import io.kodama.verify.history.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Tracks which gateway pod serves each connection, from the event log. Thread-safe. */
final class ConnectionTracker implements Consumer<Event> {

  /** The end of an established connection, at a time in microseconds. */
  record Disconnect(long at, String server, String reason) {

    boolean followedReconnectFrame() {
      return reason.equals("reconnect requested");
    }
  }

  private final Map<Integer, String> servers = new HashMap<>();
  private final List<Disconnect> disconnects = new ArrayList<>();

  @Override
  public synchronized void accept(Event event) {
    if (event instanceof Event.Welcome welcome) {
      servers.put(welcome.conn(), welcome.server());
    } else if (event instanceof Event.Closed closed && servers.containsKey(closed.conn())) {
      disconnects.add(new Disconnect(closed.at(), servers.remove(closed.conn()), closed.why()));
    }
  }

  synchronized int total() {
    return servers.size();
  }

  synchronized long countOn(String pod) {
    return servers.values().stream().filter(server -> server.startsWith(pod)).count();
  }

  /** Returns the disconnects since the previous call. */
  synchronized List<Disconnect> takeDisconnects() {
    List<Disconnect> taken = List.copyOf(disconnects);
    disconnects.clear();
    return taken;
  }

  /** Returns the largest number of disconnects within any one second. */
  static long peakPerSecond(List<Disconnect> all) {
    return all.stream()
        .mapToLong(
            first ->
                all.stream()
                    .filter(
                        other -> other.at() >= first.at() && other.at() < first.at() + 1_000_000)
                    .count())
        .max()
        .orElse(0);
  }
}
