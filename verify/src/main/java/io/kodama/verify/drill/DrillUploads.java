package io.kodama.verify.drill;

import io.kodama.client.frame.Attachment;
import io.kodama.client.frame.NewPost;
import io.kodama.client.http.FilePage;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.SentFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Uploads files to the rooms until closed, each in a separate message. The content of a file is
 * derived from its name. A virtual thread uploads, and any other thread may query.
 */
final class DrillUploads implements AutoCloseable {

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final int MAX_FILE_BYTES = 200_000;
  private static final int PAGE_SIZE = 200;
  private static final int DELETE_COUNT = 5;

  private final KodamaApi api;
  private final List<String> rooms;

  /** Maps the {@code client_id} of each message to the name of its file. */
  private final Map<String, String> sent = new HashMap<>();

  private final Thread thread = Thread.ofVirtual().name("enclosures").unstarted(this::run);
  private volatile boolean paused;
  private volatile boolean closed;

  /**
   * @param api the API of a user who is a member of all the rooms
   */
  DrillUploads(KodamaApi api, List<String> rooms) {
    this.api = api;
    this.rooms = List.copyOf(rooms);
  }

  void start() {
    thread.start();
  }

  void pause() {
    paused = true;
  }

  void resume() {
    paused = false;
  }

  private void run() {
    for (int number = 0; !closed; number++) {
      if (!paused) {
        try {
          send(rooms.get(number % rooms.size()), "enclosure-" + number);
        } catch (ProblemException | UncheckedIOException unavailable) {
          // Ignored. The checks only expect files that the server confirmed.
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private void send(String room, String name) {
    Attachment file = api.files().send(room, name, bytes(name));
    UUID clientId = UUID.randomUUID();
    synchronized (sent) {
      sent.put(clientId.toString(), name);
    }
    // As in every drill message, the content is the send time.
    String content = String.valueOf(System.nanoTime());
    api.send(NewPost.to(room, content).withClientId(clientId).withFiles(List.of(file.fileId())));
  }

  private static byte[] bytes(String name) {
    SplittableRandom random = new SplittableRandom(name.hashCode());
    byte[] bytes = new byte[random.nextInt(MAX_FILE_BYTES)];
    random.nextBytes(bytes);
    return bytes;
  }

  /** Deletes a few messages from before the given time, together with their files. */
  void deleteSome(Instant before) {
    String room = rooms.getFirst();
    listFiles(room).stream()
        .filter(one -> one.timestamp().isBefore(before))
        .limit(DELETE_COUNT)
        .forEach(one -> api.posts().delete(room, one.seq()));
  }

  /** Returns the file names of the given received messages. */
  Set<String> fileNamesOf(Collection<ReceivedDrillMessage> received) {
    synchronized (sent) {
      return received.stream()
          .map(one -> sent.get(one.clientId()))
          .filter(name -> name != null)
          .collect(Collectors.toSet());
    }
  }

  /**
   * Downloads and verifies every file of every message in the rooms.
   *
   * @param expected the names that must be among them
   */
  RestoreCheck check(String description, Set<String> expected) {
    Set<String> missing = new HashSet<>(expected);
    List<SentFile> all = new ArrayList<>();
    rooms.forEach(room -> all.addAll(listFiles(room)));
    int corrupt = 0;
    for (SentFile one : all) {
      missing.remove(one.file().name());
      if (!isIntact(one.file())) {
        corrupt++;
      }
    }
    return new RestoreCheck(description, all.size() + missing.size(), corrupt + missing.size());
  }

  private List<SentFile> listFiles(String room) {
    List<SentFile> all = new ArrayList<>();
    String cursor = null;
    do {
      FilePage page = api.files().list(room, PAGE_SIZE, cursor);
      all.addAll(page.files());
      cursor = page.nextCursor();
    } while (cursor != null);
    return all;
  }

  private boolean isIntact(Attachment file) {
    try {
      Path copy = Files.createTempFile("kodama-drill-", "");
      try {
        api.files().fetch(file.fileId(), copy);
        return Arrays.equals(Files.readAllBytes(copy), bytes(file.name()));
      } catch (ProblemException e) {
        return false;
      } finally {
        Files.deleteIfExists(copy);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
