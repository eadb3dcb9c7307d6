package io.kodama.bench.load;

import io.kodama.api.model.NewRoomsRoomsInner;
import io.kodama.api.model.RoomType;
import io.kodama.bench.target.Provisioner;
import io.kodama.bench.target.Provisioner.Account;
import io.kodama.bench.wire.SendTemplate;
import io.kodama.bench.wire.WebSocketConnector;
import io.kodama.client.frame.FrameCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The users and rooms of a run, newly created through {@code /admin}. Immutable. */
public record Population(List<SimulatedUser> members, List<SimulatedRoom> rooms) {

  private static final int ROOM_BATCH_SIZE = 500;
  private static final int MEMBERS_PER_BATCH = 50_000;

  /** Connections per loopback source address. One address has at most 28,000 ports per server. */
  private static final int CONNECTIONS_PER_ADDRESS = 10_000;

  public Population {
    members = List.copyOf(members);
    rooms = List.copyOf(rooms);
  }

  /**
   * Describes the users and rooms to create.
   *
   * @param name the user name prefix: 1 to 20 characters from a-z, 0-9 and -
   * @param users the number of users
   * @param rooms the zero-based member numbers of each room
   * @param contentChars the length of every message
   * @param firstAddress N of the first source address 127.0.0.N, to spread connections to a local
   *     server over several addresses; 0 lets the system choose
   */
  public record Plan(
      String name, int users, List<int[]> rooms, int contentChars, int firstAddress) {

    /** Returns one room for each pair of users. */
    public static List<int[]> pairs(int users) {
      return IntStream.range(0, users / 2).mapToObj(i -> new int[] {2 * i, 2 * i + 1}).toList();
    }

    /** Returns one room that contains all users. */
    public static List<int[]> singleRoom(int users) {
      return List.of(IntStream.range(0, users).toArray());
    }
  }

  public static Population create(
      Provisioner api, Plan plan, MessageLedger ledger, WebSocketConnector sockets) {
    List<Account> tokens = api.createUsers(plan.name, plan.users);
    List<SimulatedRoom> rooms = rooms(api, plan, tokens, ledger);
    List<List<SimulatedRoom>> roomsOf = new ArrayList<>();
    for (int i = 0; i < plan.users; i++) {
      roomsOf.add(new ArrayList<>(1));
    }
    for (SimulatedRoom room : rooms) {
      for (int member : plan.rooms.get(room.number())) {
        roomsOf.get(member).add(room);
      }
    }
    List<SimulatedUser> members = new ArrayList<>(plan.users);
    for (int i = 0; i < plan.users; i++) {
      Account token = tokens.get(i);
      String from =
          plan.firstAddress == 0 ? null : address(plan.firstAddress + i / CONNECTIONS_PER_ADDRESS);
      members.add(
          new SimulatedUser(
              i, token.userId(), token.accessToken(), ledger, sockets, roomsOf.get(i), from));
    }
    return new Population(members, rooms);
  }

  private static String address(int number) {
    return "127.0.%d.%d".formatted(number / 256, number % 256);
  }

  /** Returns the number of source addresses needed for that many connections. */
  public static int addressCount(int users) {
    return (users + CONNECTIONS_PER_ADDRESS - 1) / CONNECTIONS_PER_ADDRESS;
  }

  private static List<SimulatedRoom> rooms(
      Provisioner api, Plan plan, List<Account> users, MessageLedger ledger) {
    FrameCodec codec = new FrameCodec();
    String content = "x".repeat(plan.contentChars);
    List<SimulatedRoom> rooms = new ArrayList<>(plan.rooms.size());
    for (String id : createRooms(api, plan.name, plan.rooms, users)) {
      int number = rooms.size();
      SendTemplate template = new SendTemplate(ledger.ids(), codec, id, content);
      rooms.add(new SimulatedRoom(number, id, template, plan.rooms.get(number).length));
    }
    return rooms;
  }

  /**
   * Creates rooms in batches, and returns their IDs in the same order.
   *
   * @param rooms the zero-based member numbers of each room
   */
  public static List<String> createRooms(
      Provisioner api, String name, List<int[]> rooms, List<Account> users) {
    List<String> created = new ArrayList<>(rooms.size());
    int from = 0;
    while (from < rooms.size()) {
      List<NewRoomsRoomsInner> batch = new ArrayList<>();
      int size = 0;
      int to = from;
      while (to < rooms.size() && batch.size() < ROOM_BATCH_SIZE && size < MEMBERS_PER_BATCH) {
        int[] numbers = rooms.get(to);
        List<String> ids = IntStream.of(numbers).mapToObj(i -> users.get(i).userId()).toList();
        batch.add(
            numbers.length == 2
                ? Provisioner.room(RoomType.DIRECT, null, ids)
                : Provisioner.room(RoomType.GROUP, name + "-" + to, ids));
        size += numbers.length;
        to++;
      }
      created.addAll(api.createRooms(batch));
      from = to;
    }
    return created;
  }
}
