package io.kodama.verify.people;

import io.kodama.client.http.AdminApi;
import io.kodama.client.http.NewRoom;
import io.kodama.client.http.NewUser;
import io.kodama.client.http.RoomType;
import io.kodama.client.http.User;
import io.kodama.client.http.UserToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The users and rooms created for a run: direct rooms, small and larger groups, and one room with
 * all users. The last users are guests, who are repeatedly removed from groups and added back. The
 * first member of a guest's room owns it and is not a guest. Immutable.
 *
 * @param rooms the rooms that users chat in, including the guests' rooms
 * @param guestRooms the rooms that guests are removed from and added to
 * @param canaries additional users who only monitor the message flow
 * @param canary the canaries' room
 */
public record Population(
    List<Person> people,
    List<Room> rooms,
    List<Room> guestRooms,
    List<Person> canaries,
    Room canary) {

  private static final Duration TOKENS_LAST = Duration.ofDays(1);
  private static final int GUESTS = 4;

  /**
   * A room.
   *
   * @param members the numbers of the initial members; the first is the owner, and in a guest's
   *     room the last is the guest
   * @param guest whether the room has a guest
   */
  public record Room(int number, String id, List<Integer> members, boolean guest) {}

  /** A room to create. */
  private record Wish(RoomType type, List<Integer> members, boolean guests) {}

  public Population {
    people = List.copyOf(people);
    rooms = List.copyOf(rooms);
    guestRooms = List.copyOf(guestRooms);
    canaries = List.copyOf(canaries);
  }

  /**
   * Creates the users and rooms.
   *
   * @param users the number of users, including guests; at least 8
   */
  public static Population make(
      AdminApi api, World world, String name, int users, int canaries, SplittableRandom random) {
    List<User> made =
        api.createUsers(
            IntStream.range(0, users + canaries)
                .mapToObj(i -> new NewUser(name + "-" + i, null))
                .toList());
    List<UserToken> tokens =
        api.createTokens(made.stream().map(User::userId).toList(), TOKENS_LAST);
    List<Person> people = new ArrayList<>();
    for (int i = 0; i < users + canaries; i++) {
      Person person = new Person(i, tokens.get(i).userId(), tokens.get(i).accessToken());
      people.add(person);
      world.enter(person);
    }
    List<Wish> wishes = wishes(users, random);
    wishes.add(
        new Wish(RoomType.GROUP, IntStream.range(users, users + canaries).boxed().toList(), false));
    List<String> ids =
        api.createRooms(
            wishes.stream()
                .map(
                    wish ->
                        new NewRoom(
                            wish.type(),
                            wish.type() == RoomType.DIRECT ? null : name,
                            wish.members().stream().map(i -> people.get(i).userId()).toList()))
                .toList());
    List<Room> rooms = new ArrayList<>();
    List<Room> guestRooms = new ArrayList<>();
    for (int i = 0; i < wishes.size(); i++) {
      Room room = new Room(i, ids.get(i), wishes.get(i).members(), wishes.get(i).guests());
      world.enter(room.number(), room.id(), room.members());
      rooms.add(room);
      if (wishes.get(i).guests()) {
        guestRooms.add(room);
      }
    }
    Room canary = rooms.removeLast();
    return new Population(
        people.subList(0, users),
        rooms,
        guestRooms,
        people.subList(users, users + canaries),
        canary);
  }

  private static List<Wish> wishes(int users, SplittableRandom random) {
    int guests = Math.min(GUESTS, users / 4);
    int settled = users - guests;
    List<Wish> wishes = new ArrayList<>();
    for (int i = 0; i + 1 < settled; i += 2) {
      wishes.add(new Wish(RoomType.DIRECT, List.of(i, i + 1), false));
    }
    for (int size : List.of(3, 3, 4, 5, 6, 8, 12)) {
      wishes.add(new Wish(RoomType.GROUP, some(settled, size, random), false));
    }
    wishes.add(new Wish(RoomType.GROUP, IntStream.range(0, users).boxed().toList(), false));
    for (int guest = settled; guest < users; guest++) {
      List<Integer> members = new ArrayList<>(some(settled, 3, random));
      members.add(guest);
      wishes.add(new Wish(RoomType.GROUP, members, true));
    }
    return wishes;
  }

  private static List<Integer> some(int of, int size, SplittableRandom random) {
    List<Integer> all = new ArrayList<>(IntStream.range(0, of).boxed().toList());
    Collections.shuffle(all, new Random(random.nextLong()));
    return List.copyOf(all.subList(0, Math.min(size, of)));
  }

  /** Creates one to three devices per user, distributed over the endpoints. */
  public Map<Integer, List<Device>> devices(World world, List<Entry> entries) {
    Map<Integer, List<Device>> devices = new HashMap<>();
    int count = 0;
    for (Person person : people) {
      for (int i = 0; i <= person.number() % 3; i++) {
        devices
            .computeIfAbsent(person.number(), any -> new ArrayList<>())
            .add(new Device(world, person, "d" + i, rotated(entries, count++)));
      }
    }
    return devices;
  }

  /**
   * Returns the endpoints rotated by an offset. A device whose first endpoint is exclusive gets no
   * fallback.
   */
  static List<Entry> rotated(List<Entry> entries, int by) {
    List<Entry> ways = new ArrayList<>(entries);
    Collections.rotate(ways, -by);
    return ways.getFirst().only() ? List.of(ways.getFirst()) : without(ways);
  }

  private static List<Entry> without(List<Entry> ways) {
    return ways.stream().filter(entry -> !entry.only()).toList();
  }

  Person person(int number) {
    return number < people.size() ? people.get(number) : canaries.get(number - people.size());
  }

  /** Returns all rooms, including the canaries' room. */
  List<Room> all() {
    List<Room> all = new ArrayList<>(rooms);
    all.add(canary);
    return all;
  }
}
