package io.kodama.verify.people;

import io.kodama.client.http.AdminApi;
import io.kodama.client.http.NewRoom;
import io.kodama.client.http.NewUser;
import io.kodama.client.http.RoomType;
import io.kodama.client.http.User;
import io.kodama.client.http.UserToken;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.State;
import io.kodama.verify.people.ChangeCalls.Answer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A workload that changes the messages of one room continuously. Each user sends, edits, deletes,
 * reacts and pins, and has two devices that keep replicas of the room.
 */
public final class Desk implements AutoCloseable {

  /** User numbers start here so that they do not collide with those of other workloads. */
  private static final int FIRST = 1_000_000;

  private static final int AUTHORS = 4;
  private static final Duration TOKENS_LAST = Duration.ofDays(1);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private final World world;
  private final ChangeCalls calls;
  private final Wordings wordings = new Wordings();
  private final String room;
  private final List<Onlooker> onlookers = new ArrayList<>();
  private final List<Author> authors = new ArrayList<>();

  public Desk(
      World world,
      AdminApi api,
      URI server,
      String name,
      List<Entry> entries,
      SplittableRandom random) {
    this.world = world;
    this.calls = new ChangeCalls(server);
    List<String> ids =
        api
            .createUsers(
                IntStream.range(0, AUTHORS)
                    .mapToObj(i -> new NewUser(name + "-author-" + i, null))
                    .toList())
            .stream()
            .map(User::userId)
            .toList();
    this.room = api.createRooms(List.of(new NewRoom(RoomType.GROUP, name, ids))).getFirst();
    List<UserToken> tokens = api.createTokens(ids, TOKENS_LAST);
    for (int i = 0; i < AUTHORS; i++) {
      Person person = new Person(FIRST + i, tokens.get(i).userId(), tokens.get(i).accessToken());
      Onlooker seeing = onlooker(person, "a", 2 * i, entries, random);
      onlookers.add(seeing);
      onlookers.add(onlooker(person, "b", 2 * i + 1, entries, random));
      authors.add(new Author(world, wordings, person, seeing.copy(), calls, random.split()));
    }
  }

  private Onlooker onlooker(
      Person person, String name, int place, List<Entry> entries, SplittableRandom random) {
    List<Entry> ways = Population.rotated(entries, place);
    return new Onlooker(world, person, name, room, ways, random.split());
  }

  public void start() {
    onlookers.forEach(Onlooker::start);
    authors.forEach(Author::start);
  }

  /** Returns the marked texts of this room, for finding leftovers in the store. */
  public Wordings wordings() {
    return wordings;
  }

  /**
   * Stops making changes, waits until every replica has caught up, and records each replica
   * together with a fresh read of the room. Returns false on timeout.
   */
  public boolean end(Duration atMost) throws InterruptedException {
    onlookers.forEach(Onlooker::stay);
    long until = System.nanoTime() + atMost.toNanos();
    boolean answered = true;
    for (Author author : authors) {
      answered &= author.end(Math.max(1, (until - System.nanoTime()) / 1_000_000));
    }
    boolean whole = false;
    while (!whole && System.nanoTime() < until) {
      LockSupport.parkNanos(POLL_NANOS);
      whole = areWhole();
    }
    for (Onlooker one : onlookers) {
      write(one.person(), one.name(), one.copy());
    }
    for (Onlooker one : onlookers) {
      if (one.name().equals("a")) {
        write(one.person(), Event.FRESH, read(one.person(), until));
      }
    }
    return answered && whole;
  }

  private boolean areWhole() {
    try {
      Copy now = new Copy(room);
      readPages(onlookers.getFirst().person(), now);
      return onlookers.stream().allMatch(one -> one.copy().isAt(now.seq(), now.rev()));
    } catch (IOException e) {
      return false;
    }
  }

  private Copy read(Person person, long until) {
    while (System.nanoTime() < until) {
      try {
        Copy fresh = new Copy(room);
        readPages(person, fresh);
        return fresh;
      } catch (IOException e) {
        LockSupport.parkNanos(POLL_NANOS);
      }
    }
    throw new IllegalStateException("the room could not be read in the end");
  }

  private void readPages(Person person, Copy into) throws IOException {
    boolean more = true;
    while (more) {
      Answer page = calls.page(person, room, into.seq());
      if (!page.good()) {
        throw new IOException("a page was refused: " + page);
      }
      into.page(page.body());
      more = page.body().path("has_more").asBoolean();
    }
  }

  private void write(Person person, String by, Copy copy) {
    for (State state : copy.states(world.numbers(), wordings)) {
      world.journal().write(at -> new Event.Copied(at, person.number(), by, state));
    }
  }

  @Override
  public void close() {
    onlookers.forEach(Onlooker::leave);
    calls.close();
  }
}
