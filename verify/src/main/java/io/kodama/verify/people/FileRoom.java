package io.kodama.verify.people;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.NewRoom;
import io.kodama.client.http.NewUser;
import io.kodama.client.http.RoomType;
import io.kodama.client.http.User;
import io.kodama.client.http.UserToken;
import io.kodama.verify.people.ChangeCalls.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A workload in which some users upload files to a room while others download them: the members,
 * one of whom is repeatedly removed and added back, and one non-member.
 */
public final class FileRoom implements AutoCloseable {

  /** User and room numbers start here so that they do not collide with those of other workloads. */
  private static final int FIRST = 2_000_000;

  private static final int SENDERS = 3;

  /** The last member is repeatedly removed and added back. */
  private static final int MEMBERS = SENDERS + 1;

  private static final Duration TOKENS_LAST = Duration.ofDays(1);
  private static final long POLL_NANOS = 300_000_000;

  private final World world;
  private final ChangeCalls messages;
  private final FileCalls files;
  private final Parcels parcels = new Parcels();
  private final String room;
  private final List<Person> people;
  private final List<FileSender> senders = new ArrayList<>();
  private final List<Viewer> viewers = new ArrayList<>();
  private final Visits visits;

  /**
   * @param api authenticated with an API key
   * @param seed the seed for the file contents
   */
  public FileRoom(World world, KodamaApi api, String name, long seed, SplittableRandom random) {
    this.world = world;
    this.people = people(api, name);
    people.forEach(world::enter);
    List<Person> members = people.subList(0, MEMBERS);
    this.room =
        api.admin()
            .createRooms(
                List.of(
                    new NewRoom(
                        RoomType.GROUP, name, members.stream().map(Person::userId).toList())))
            .getFirst();
    world.enter(FIRST, room, members.stream().map(Person::number).toList());
    this.messages = new ChangeCalls(api.base());
    this.files = new FileCalls(world, api.base(), FIRST, new FileBytes(seed));
    for (Person person : people.subList(0, SENDERS)) {
      senders.add(new FileSender(world, person, room, parcels, messages, files, random.split()));
    }
    for (Person person : people) {
      viewers.add(new Viewer(person, room, parcels, messages, files, random.split()));
    }
    this.visits =
        new Visits(
            new Door(world, api), FIRST, members.getFirst(), members.getLast(), random.split());
  }

  /** Creates the members and one non-member. */
  private static List<Person> people(KodamaApi api, String name) {
    List<String> ids =
        api
            .admin()
            .createUsers(
                IntStream.rangeClosed(0, MEMBERS)
                    .mapToObj(i -> new NewUser(name + "-files-" + i, null))
                    .toList())
            .stream()
            .map(User::userId)
            .toList();
    List<UserToken> tokens = api.admin().createTokens(ids, TOKENS_LAST);
    return IntStream.rangeClosed(0, MEMBERS)
        .mapToObj(i -> new Person(FIRST + i, tokens.get(i).userId(), tokens.get(i).accessToken()))
        .toList();
  }

  public void start() {
    senders.forEach(FileSender::start);
    viewers.forEach(Viewer::start);
    visits.start();
  }

  /**
   * Stops uploading and sends messages for the files that are still unattached. Then every user
   * reads everything they have access to.
   *
   * @return false on timeout
   */
  public boolean end(Duration atMost, Remains remains) throws InterruptedException, IOException {
    long until = System.nanoTime() + atMost.toNanos();
    boolean good = true;
    for (FileSender sender : senders) {
      good &= sender.end(millisTo(until));
    }
    for (Viewer viewer : viewers) {
      good &= viewer.end(millisTo(until));
    }
    good &= visits.end(millisTo(until));
    // A file whose message is still queued for a worker would look unattached.
    good &= awaitMessages(until);
    List<Remains.Waiting> waiting = remains.waiting();
    senders.forEach(sender -> sender.sendWaiting(waiting));
    good &= awaitMessages(until);
    Inventory inventory = new Inventory(world, parcels, messages, files, room);
    good &= inventory.read(people.subList(0, MEMBERS), people.getLast(), until);
    inventory.lookForBytes(remains);
    return good;
  }

  private static long millisTo(long until) {
    return Math.max(1, (until - System.nanoTime()) / 1_000_000);
  }

  /** Waits until the room contains every accepted message. */
  private boolean awaitMessages(long until) {
    while (System.nanoTime() < until) {
      try {
        Set<Long> missing = new HashSet<>();
        senders.forEach(sender -> missing.addAll(sender.accepted()));
        for (JsonNode message : all(messages, people.getFirst(), room)) {
          missing.remove(world.numbers().number(message.path("client_id").asText()));
        }
        if (missing.isEmpty()) {
          return true;
        }
      } catch (IOException e) {
        // retry
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return false;
  }

  /** Returns all messages of a room. */
  static List<JsonNode> all(ChangeCalls calls, Person reader, String room) throws IOException {
    List<JsonNode> all = new ArrayList<>();
    boolean more = true;
    while (more) {
      long after = all.isEmpty() ? 0 : all.getLast().path("seq").asLong();
      Answer page = calls.page(reader, room, after);
      if (!page.good()) {
        throw new IOException("a page was refused: " + page);
      }
      page.body().path("messages").forEach(all::add);
      more = page.body().path("has_more").asBoolean();
    }
    return all;
  }

  @Override
  public void close() {
    messages.close();
    files.close();
  }
}
