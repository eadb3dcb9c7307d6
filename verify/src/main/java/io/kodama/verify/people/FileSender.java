package io.kodama.verify.people;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.verify.history.Deed;
import io.kodama.verify.history.Event;
import io.kodama.verify.people.ChangeCalls.Answer;
import io.kodama.verify.people.Parcels.Place;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * A user who uploads files and then sends a message with them attached, as applications do. Some
 * messages are deleted later, and some files are deleted or abandoned. Runs on a dedicated virtual
 * thread.
 */
final class FileSender {

  private static final int MOST_AT_ONCE = 3;
  private static final Duration SLOWEST = Duration.ofSeconds(4);

  private final World world;
  private final Wishing wishing;
  private final Person person;
  private final String room;
  private final Parcels parcels;
  private final ChangeCalls messages;
  private final FileCalls files;
  private final SplittableRandom random;
  private final Thread thread;

  /** All uploads that the server confirmed. */
  private final Set<Parcel> own = new LinkedHashSet<>();

  /** The files of this sender's undeleted messages, by message number. */
  private final Map<Long, List<Parcel>> sent = new HashMap<>();

  /** The numbers of all accepted messages. */
  private final Set<Long> accepted = new HashSet<>();

  private volatile boolean ending;

  FileSender(
      World world,
      Person person,
      String room,
      Parcels parcels,
      ChangeCalls messages,
      FileCalls files,
      SplittableRandom random) {
    this.world = world;
    this.wishing = new Wishing(world, person);
    this.person = person;
    this.room = room;
    this.parcels = parcels;
    this.messages = messages;
    this.files = files;
    this.random = random;
    this.thread = Thread.ofVirtual().name("files-" + person.number()).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Stops the sender. Returns false if its last request did not complete in time. */
  boolean end(long millis) throws InterruptedException {
    ending = true;
    return thread.join(Duration.ofMillis(millis));
  }

  private void run() {
    while (!ending) {
      int dice = random.nextInt(100);
      if (dice < 15 && !sent.isEmpty()) {
        delete();
      } else {
        List<Parcel> some = upload();
        if (!some.isEmpty()) {
          if (dice < 70) {
            send(some);
          } else if (dice < 80) {
            sendAndTakeBack(some);
          } else if (dice < 90) {
            takeBack(some.getFirst());
          }
        }
      }
      LockSupport.parkNanos(random.nextLong(50_000_000, 900_000_000));
    }
  }

  private List<Parcel> upload() {
    List<Parcel> some = new ArrayList<>();
    int count = random.nextInt(4) == 0 ? random.nextInt(2, MOST_AT_ONCE + 1) : 1;
    for (int i = 0; i < count; i++) {
      Duration time =
          random.nextInt(5) == 0
              ? Duration.ofMillis(random.nextLong(SLOWEST.toMillis()))
              : Duration.ZERO;
      Parcel parcel = files.send(person, parcels.nextNumber(), time);
      if (parcel != null) {
        some.add(parcel);
      }
    }
    own.addAll(some);
    parcels.put(some, Place.WAITING);
    return some;
  }

  /**
   * Sends each unattached file in a separate message: abandoned uploads, and uploads whose response
   * was lost. Call only after the sender has stopped.
   *
   * @param waiting the unattached files in the store
   */
  void sendWaiting(List<Remains.Waiting> waiting) {
    Set<Parcel> left = new LinkedHashSet<>(parcels.at(Place.WAITING));
    left.retainAll(own);
    for (Remains.Waiting one : waiting) {
      if (one.userId().equals(person.userId())) {
        left.add(new Parcel(FileBytes.number(one.name()), one.fileId()));
      }
    }
    left.forEach(one -> send(List.of(one)));
  }

  /** Returns the numbers of all accepted messages. Call only after the sender has stopped. */
  Set<Long> accepted() {
    return accepted;
  }

  private void send(List<Parcel> some) {
    long n = world.numbers().next(world.journal().now());
    String clientId = world.numbers().text(n);
    List<String> ids = some.stream().map(Parcel::id).toList();
    boolean done =
        wishing.wish(
            n,
            Deed.SEND_FILES,
            some.stream().map(one -> String.valueOf(one.number())).collect(Collectors.joining(" ")),
            () -> messages.send(person, room, clientId, ids));
    if (done) {
      parcels.put(some, Place.SENT);
      sent.put(n, some);
      accepted.add(n);
    }
  }

  /** Races sending the message against deleting one of its files. */
  private void sendAndTakeBack(List<Parcel> some) {
    Parcel one = some.getLast();
    boolean[] gone = new boolean[1];
    Thread other = Thread.ofVirtual().start(() -> gone[0] = takeBack(one));
    send(some);
    try {
      other.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (gone[0]) {
      parcels.put(List.of(one), Place.GONE);
    }
  }

  private boolean takeBack(Parcel parcel) {
    int[] tries = new int[1];
    boolean gone =
        wishing.wish(
            Event.FOREIGN,
            Deed.TAKE_BACK_FILE,
            String.valueOf(parcel.number()),
            () -> {
              tries[0]++;
              Answer answer = files.takeBack(person, parcel);
              // A 404 on a retry may mean that an earlier attempt succeeded.
              return answer.status() == 404 && tries[0] > 1
                  ? new Answer(204, answer.body())
                  : answer;
            });
    if (gone) {
      parcels.put(List.of(parcel), Place.GONE);
    }
    return gone;
  }

  /** Deletes a recent message. Deletion needs the sequence number, which is read from a page. */
  private void delete() {
    try {
      for (JsonNode message : messages.newest(person, room).body().path("messages")) {
        long n = world.numbers().number(message.path("client_id").asText());
        List<Parcel> some = sent.remove(n);
        if (some != null) {
          long seq = message.path("seq").asLong();
          if (wishing.wish(n, Deed.DELETE, "", () -> messages.delete(person, room, seq))) {
            parcels.put(some, Place.GONE);
          }
          return;
        }
      }
    } catch (IOException e) {
      // try again in a later round
    }
  }
}
