package io.kodama.verify.people;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.verify.people.Parcels.Place;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * A user who downloads the files of a room's latest messages, and also tries files that should be
 * inaccessible: unattached and deleted ones. Runs on a dedicated virtual thread.
 */
final class Viewer {

  private static final List<Place> PLACES = List.of(Place.WAITING, Place.SENT, Place.GONE);

  private final Person person;
  private final String room;
  private final Parcels parcels;
  private final ChangeCalls messages;
  private final FileCalls files;
  private final SplittableRandom random;
  private final Thread thread;
  private volatile boolean ending;

  Viewer(
      Person person,
      String room,
      Parcels parcels,
      ChangeCalls messages,
      FileCalls files,
      SplittableRandom random) {
    this.person = person;
    this.room = room;
    this.parcels = parcels;
    this.messages = messages;
    this.files = files;
    this.random = random;
    this.thread = Thread.ofVirtual().name("viewer-" + person.number()).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  boolean end(long millis) throws InterruptedException {
    ending = true;
    return thread.join(Duration.ofMillis(millis));
  }

  private void run() {
    while (!ending) {
      Place place = PLACES.get(random.nextInt(PLACES.size()));
      Parcel any = parcels.any(place, random);
      List<Parcel> shown = random.nextBoolean() ? newest() : List.of();
      if (!shown.isEmpty()) {
        files.open(person, shown.get(random.nextInt(shown.size())), true);
      } else if (any != null) {
        files.open(person, any, false);
      }
      LockSupport.parkNanos(random.nextLong(20_000_000, 400_000_000));
    }
  }

  private List<Parcel> newest() {
    try {
      List<Parcel> shown = new ArrayList<>();
      for (JsonNode message : messages.newest(person, room).body().path("messages")) {
        shown.addAll(of(message));
      }
      return shown;
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Returns the files attached to a message. */
  static List<Parcel> of(JsonNode message) {
    List<Parcel> some = new ArrayList<>();
    for (JsonNode file : message.path("files")) {
      some.add(
          new Parcel(FileBytes.number(file.path("name").asText()), file.path("file_id").asText()));
    }
    return some;
  }
}
