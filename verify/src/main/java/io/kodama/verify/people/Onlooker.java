package io.kodama.verify.people;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A device that subscribes to message changes and maintains a {@link Copy} of a room across
 * reconnects. A dedicated virtual thread connects and reads. The device occasionally disconnects at
 * random.
 */
final class Onlooker {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long TICK_MILLIS = 250;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long LONGEST_ABSENCE_MILLIS = 3_000;

  /** The device disconnects on one in this many ticks. */
  private static final int LEAVES = 100;

  private final World world;
  private final Person person;
  private final String name;
  private final List<Entry> entries;
  private final Copy copy;
  private final SplittableRandom random;
  private final Thread thread;
  private @Nullable Session session;
  private long askedAt;
  private int entry;
  private volatile boolean leaving;
  private volatile boolean staying;

  Onlooker(
      World world,
      Person person,
      String name,
      String room,
      List<Entry> entries,
      SplittableRandom random) {
    this.world = world;
    this.person = person;
    this.name = name;
    this.entries = List.copyOf(entries);
    this.copy = new Copy(room);
    this.random = random;
    this.thread =
        Thread.ofVirtual().name("onlooker-" + person.number() + name).unstarted(this::live);
  }

  void start() {
    thread.start();
    world.every(TICK_MILLIS, this::tick);
  }

  Person person() {
    return person;
  }

  String name() {
    return name;
  }

  Copy copy() {
    return copy;
  }

  /** Disables the random disconnects. */
  void stay() {
    staying = true;
  }

  void leave() {
    leaving = true;
    cut("leaves");
  }

  private void live() {
    while (!leaving) {
      Session opened = new Session(world.newConnection(), entries.get(entry));
      opened.run(hello(), text -> read(opened, text));
      synchronized (this) {
        session = null;
        askedAt = 0;
      }
      entry = (entry + 1) % entries.size();
      if (!leaving) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause()));
      }
    }
  }

  private synchronized long pause() {
    return random.nextLong(100, staying ? 500 : LONGEST_ABSENCE_MILLIS);
  }

  private byte[] hello() {
    ObjectNode hello =
        JSON.createObjectNode()
            .put("type", "hello")
            .put("token", person.token())
            .put("device_id", name)
            .put("batch", true)
            .put("changes", true);
    return bytes(hello);
  }

  private static byte[] bytes(ObjectNode frame) {
    try {
      return JSON.writeValueAsBytes(frame);
    } catch (IOException e) {
      throw new UncheckedIOException("a frame in memory cannot fail to be written", e);
    }
  }

  private void read(Session open, byte[] text) {
    try (MappingIterator<JsonNode> frames = JSON.readerFor(JsonNode.class).readValues(text)) {
      while (frames.hasNext()) {
        handle(open, (ObjectNode) frames.next());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the server sent what is no frame", e);
    }
  }

  private void handle(Session open, ObjectNode frame) {
    boolean ours = frame.path("room_id").asText().equals(copy.room());
    switch (frame.path("type").asText()) {
      case "welcome" -> welcomed(open, frame);
      case "message" -> {
        if (ours) {
          copy.live(frame);
          ask(false);
        }
      }
      case "sync" -> {
        copy.page(frame);
        ask(true);
      }
      case "changes" -> {
        if (ours) {
          copy.changes(frame);
          ask(true);
        }
      }
      case "reconnect" ->
          world.later(frame.path("after_ms").asLong(), () -> open.cut("was asked to reconnect"));
      default -> {}
    }
  }

  private void welcomed(Session open, ObjectNode welcome) {
    for (JsonNode room : welcome.path("rooms")) {
      if (room.path("room_id").asText().equals(copy.room())) {
        copy.heardOf(room.path("last_seq").asLong(), room.path("last_rev").asLong());
      }
    }
    synchronized (this) {
      session = open;
    }
    ask(true);
  }

  /** Requests missing data, unless another request is still pending. */
  private synchronized void ask(boolean answered) {
    if (session != null && (answered || askedAt == 0)) {
      ObjectNode question = copy.question();
      askedAt = question == null ? 0 : System.nanoTime();
      if (question != null) {
        session.enqueue(open -> open.send(bytes(question)));
      }
    }
  }

  /** Requests data that is still missing. Disconnects if a request has timed out, or at random. */
  private void tick() {
    boolean silent;
    boolean goes;
    synchronized (this) {
      silent = askedAt != 0 && System.nanoTime() - askedAt > PATIENCE_NANOS;
      goes = !staying && random.nextInt(LEAVES) == 0;
    }
    if (silent || goes) {
      cut(silent ? "no answer" : "goes away for a while");
    } else {
      ask(false);
    }
  }

  private synchronized void cut(String why) {
    if (session != null) {
      session.cut(why);
    }
  }
}
