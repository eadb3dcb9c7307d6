package io.kodama.bench.live;

import io.kodama.bench.load.Population;
import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;

/** Creates groups of live event subscribers, for one large room or many small rooms. */
public final class LiveClientGroups {

  private LiveClientGroups() {}

  /**
   * The assignment of clients to rooms.
   *
   * @param rooms the number of rooms; each client watches {@code watchers} consecutive rooms,
   *     starting at its own number
   */
  public record Topology(int clients, int rooms, int watchers) {

    /** The maximum events in flight during a throughput run in many rooms. */
    public static final int MANY_ROOMS_WINDOW = 10_000;

    private static final int SINGLE_ROOM_WINDOW = 40;

    /** Returns a topology in which all clients watch one room. */
    public static Topology singleRoom(int clients) {
      return new Topology(clients, 1, clients);
    }

    /** Returns a topology with one room per client and the given number of watchers per room. */
    public static Topology manyRooms(int clients, int watchers) {
      return new Topology(clients, clients, watchers);
    }

    /** Returns the numbers of the rooms that a client watches. */
    public int[] roomsOf(int client) {
      return rooms == 1
          ? new int[] {0}
          : IntStream.range(client, client + watchers).map(room -> room % rooms).toArray();
    }

    /** Returns the client numbers of each room's watchers. */
    public List<int[]> members() {
      return rooms == 1
          ? Population.Plan.singleRoom(clients)
          : IntStream.range(0, rooms)
              .mapToObj(
                  room ->
                      IntStream.range(0, watchers)
                          .map(i -> Math.floorMod(room - i, clients))
                          .toArray())
              .toList();
    }

    /** Returns the maximum events in flight during a throughput run. */
    public int window() {
      return rooms == 1 ? SINGLE_ROOM_WINDOW : Math.min(MANY_ROOMS_WINDOW, watchers * rooms);
    }
  }

  /** Connects Kodama users, who must be members of the rooms that they watch. */
  public static LiveClientGroup kodama(
      int threads, URI server, Topology topology, List<String> tokens, List<String> rooms) {
    return new LiveClientGroup(
        threads,
        List.of(server),
        true,
        topology.clients(),
        i ->
            new KodamaProtocol(
                tokens.get(i),
                IntStream.of(topology.roomsOf(i)).mapToObj(rooms::get).toList(),
                rooms,
                _ -> {}),
        topology.rooms(),
        topology.watchers());
  }

  public static LiveClientGroup of(
      ReferenceServer peer, int threads, URI server, Topology topology) {
    return new LiveClientGroup(
        threads,
        List.of(server),
        peer.usesTextFrames(),
        topology.clients(),
        i ->
            switch (peer) {
              case NATS -> new NatsProtocol(topology.roomsOf(i));
              case MOSQUITTO -> new MqttProtocol("c" + i, topology.roomsOf(i));
              case BARE -> new BaselineProtocol();
            },
        topology.rooms(),
        topology.watchers());
  }
}
