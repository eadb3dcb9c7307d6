package io.kodama.verify.people;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.verify.history.Event;
import io.kodama.verify.people.Parcels.Place;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Records the final state of a room's files after all senders have stopped. */
final class Inventory {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /** How long a file's content may remain in storage after its message is deleted. */
  private static final Duration TO_REMOVE = Duration.ofSeconds(60);

  private final World world;
  private final Parcels parcels;
  private final ChangeCalls messages;
  private final FileCalls files;
  private final String room;

  Inventory(World world, Parcels parcels, ChangeCalls messages, FileCalls files, String room) {
    this.world = world;
    this.parcels = parcels;
    this.messages = messages;
    this.files = files;
    this.room = room;
  }

  /**
   * Makes each member read all messages and download all files, and makes the non-member try the
   * downloads too. Returns false if a member did not get every response in time.
   */
  boolean read(List<Person> members, Person stranger, long until) throws InterruptedException {
    AtomicBoolean good = new AtomicBoolean(true);
    List<Thread> threads = new ArrayList<>();
    for (Person member : members) {
      threads.add(
          Thread.startVirtualThread(
              () -> {
                if (!readAll(member, until)) {
                  good.set(false);
                }
              }));
    }
    threads.add(
        Thread.startVirtualThread(
            () -> parcels.at(Place.SENT).forEach(one -> open(stranger, one, false, until))));
    for (Thread thread : threads) {
      thread.join();
    }
    return good.get();
  }

  private boolean readAll(Person member, long until) {
    List<Parcel> shown = new ArrayList<>();
    for (JsonNode message : persistently(member, until)) {
      List<Parcel> of = Viewer.of(message);
      long n = world.numbers().number(message.path("client_id").asText());
      boolean deleted = message.path("message_type").asText().equals("deleted");
      List<Integer> numbers = of.stream().map(Parcel::number).toList();
      world.journal().write(at -> new Event.Stands(at, member.number(), n, deleted, numbers));
      shown.addAll(of);
    }
    boolean good = !shown.isEmpty();
    for (Parcel parcel : shown) {
      good &= open(member, parcel, true, until);
    }
    for (Parcel parcel : parcels.at(Place.GONE)) {
      good &= open(member, parcel, false, until);
    }
    return good;
  }

  private List<JsonNode> persistently(Person member, long until) {
    while (System.nanoTime() < until) {
      try {
        return FileRoom.all(messages, member, room);
      } catch (IOException e) {
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
    return List.of();
  }

  /** Retries the download until the server returns a definitive response. */
  private boolean open(Person person, Parcel parcel, boolean shown, long until) {
    int status = files.open(person, parcel, shown);
    while ((status == 0 || status == 429 || status >= 500) && System.nanoTime() < until) {
      LockSupport.parkNanos(RETRY_NANOS);
      status = files.open(person, parcel, shown);
    }
    return status != 0 && status < 500;
  }

  /**
   * Waits, up to the removal timeout, until the content of deleted files has left storage, and
   * records what remains.
   */
  void lookForBytes(Remains remains) throws IOException {
    Map<String, Integer> gone = new HashMap<>();
    parcels.at(Place.GONE).forEach(one -> gone.put(one.id(), one.number()));
    if (remains.lying().isEmpty() && !parcels.at(Place.SENT).isEmpty()) {
      throw new IOException("there are files, and no bytes where they are looked for");
    }
    long until = System.nanoTime() + TO_REMOVE.toNanos();
    List<Integer> left = left(remains, gone);
    while (!left.isEmpty() && System.nanoTime() < until) {
      LockSupport.parkNanos(RETRY_NANOS);
      left = left(remains, gone);
    }
    List<Integer> lying = left;
    world.journal().write(at -> new Event.Lying(at, lying));
  }

  /** Returns the files that are still in storage but should not be. */
  private static List<Integer> left(Remains remains, Map<String, Integer> gone) throws IOException {
    List<Integer> left = new ArrayList<>();
    Set<String> lying = remains.lying();
    Set<String> known = remains.known();
    for (String id : lying) {
      Integer number = gone.get(id);
      if (number != null) {
        left.add(number);
      } else if (!known.contains(id)) {
        left.add((int) Event.FOREIGN);
      }
    }
    return left;
  }
}
