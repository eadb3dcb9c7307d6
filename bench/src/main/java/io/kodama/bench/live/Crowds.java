package io.kodama.bench.live;

import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;

/** Creates groups of live event subscribers, for one large room or many small rooms. */
public final class Crowds {

  private Crowds() {}

  /**
   * The assignment of clients to rooms.
   *
   * @param rooms the number of rooms; each client watches {@code watchers} consecutive rooms,
   *     starting at its own number
   */
  public record Shape(int clients, int rooms, int watchers) {

    /** Returns a topology in which all clients watch one room. */
    public static Shape one(int clients) {
      return new Shape(clients, 1, clients);
    }

    /** Returns a topology with one room per client and the given number of watchers per room. */
    public static Shape many(int clients, int watchers) {
      return new Shape(clients, clients, watchers);
    }

    /** Returns the numbers of the rooms that a client watches. */
    public int[] roomsOf(int client) {
      return rooms == 1
          ? new int[] {0}
          : IntStream.range(client, client + watchers).map(room -> room % rooms).toArray();
    }
  }

  /** Connects Kodama users, who must be members of the rooms that they watch. */
  public static LiveCrowd kodama(
      int threads, URI server, Shape shape, List<String> tokens, List<String> rooms) {
    return new LiveCrowd(
        threads,
        server,
        true,
        shape.clients(),
        i ->
            new KodamaWords(
                tokens.get(i), IntStream.of(shape.roomsOf(i)).mapToObj(rooms::get).toList(), rooms),
        shape.rooms(),
        shape.watchers());
  }

  public static LiveCrowd of(Peer peer, int threads, URI server, Shape shape) {
    return new LiveCrowd(
        threads,
        server,
        peer.speaksText(),
        shape.clients(),
        i ->
            switch (peer) {
              case NATS -> new NatsWords(shape.roomsOf(i));
              case MOSQUITTO -> new MqttWords("c" + i, shape.roomsOf(i));
              case BARE -> new BareWords();
            },
        shape.rooms(),
        shape.watchers());
  }
}
