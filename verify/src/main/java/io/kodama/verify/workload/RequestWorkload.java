package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.kodama.verify.history.Event;
import io.kodama.verify.workload.MessageApiClient.Response;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates tasks and approvals for the same users in several rooms, with one thread for each room.
 * Three users respond to each at the same time, while the requester replaces the second assignee
 * with the third.
 */
public final class RequestWorkload implements AutoCloseable {

  private static final int ROOMS = 6;
  private static final Duration INTERVAL = Duration.ofMillis(300);
  private static final long MAX_STAGGER_NANOS = Duration.ofMillis(20).toNanos();

  /** Long enough for some requests to move to Cassandra before they change. */
  private static final long MAX_AGE_NANOS = Duration.ofSeconds(4).toNanos();

  private record Result(Response response, int tries) {}

  /** A response of an assignee, or the assignment of a new one. */
  private record Change(SimulatedUser assignee, String action, Supplier<Result> call) {}

  private final RunContext world;
  private final MessageApiClient api;
  private final SimulatedUser requester;
  private final List<SimulatedUser> users;
  private final AtomicLong requests = new AtomicLong();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopping;

  public RequestWorkload(
      RunContext world, Provisioner admin, URI server, String name, SplittableRandom random) {
    this.world = world;
    this.api = new MessageApiClient(server);
    this.requester = admin.createUser(name + "-asks");
    this.users = admin.createUsers(name + "-owes", 3, -3);
    List<String> members =
        Stream.concat(Stream.of(requester), users.stream()).map(SimulatedUser::userId).toList();
    for (int i = 0; i < ROOMS; i++) {
      String room = admin.createGroup(name, members);
      SplittableRandom own = random.split();
      threads.add(Thread.ofVirtual().name("requests-" + i).unstarted(() -> repeat(room, own)));
    }
  }

  public void start() {
    threads.forEach(Thread::start);
  }

  /** Waits for the end of the current requests. Returns false on timeout. */
  public boolean finish(Duration timeout) throws InterruptedException {
    stopping = true;
    long deadline = System.nanoTime() + timeout.toNanos();
    for (Thread thread : threads) {
      thread.join(Duration.ofNanos(deadline - System.nanoTime()));
    }
    return threads.stream().noneMatch(Thread::isAlive);
  }

  private void repeat(String room, SplittableRandom random) {
    while (!stopping) {
      long n = requests.getAndIncrement();
      String kind = n % 2 == 0 ? "task" : "approval";
      String path = send(room, n);
      // Servers reject requests until the end of a rolling upgrade.
      if (call(requester, "PUT", path + "/request", assignment(kind, 1)).response().isSuccess()) {
        LockSupport.parkNanos(random.nextBoolean() ? 0 : random.nextLong(MAX_AGE_NANOS));
        logOutcome(n, path, race(n, kind, path, random));
        // Keeps the lists short, because they are truncated. A finished approval is in none.
        call(requester, "DELETE", path + "/request", Map.of());
      }
      world.think(INTERVAL.toNanos());
    }
  }

  /** Returns the path of the stored message. */
  private String send(String room, long n) {
    String path = "/rooms/" + room + "/messages";
    String clientId = new UUID(0, n).toString();
    call(requester, "POST", path, Map.of("client_id", clientId, "content", "request " + n));
    while (!world.isClosed()) {
      JsonNode newest = get(requester, path + "?limit=1").path("messages").path(0);
      if (newest.path("client_id").asText().equals(clientId)) {
        return path + "/" + newest.path("seq");
      }
      world.think(INTERVAL.toNanos());
    }
    return path;
  }

  private Map<String, Object> assignment(String kind, int second) {
    List<String> ids = List.of(users.getFirst().userId(), users.get(second).userId());
    return Map.of("kind", kind, "needs_all", true, "assignee_ids", ids);
  }

  /** Sends all changes at once, or within a few milliseconds. Returns the newest revision. */
  private long race(long n, String kind, String path, SplittableRandom random) {
    List<Change> changes = new ArrayList<>();
    for (SimulatedUser user : users) {
      String status =
          kind.equals("task") ? "done" : random.nextInt(4) == 0 ? "declined" : "approved";
      Map<String, Object> body = Map.of("status", status, "content", "request " + n);
      changes.add(
          new Change(user, status, () -> call(user, "PUT", path + "/request/response", body)));
    }
    changes.add(
        new Change(
            users.get(2),
            Event.ASSIGN,
            () -> call(requester, "PUT", path + "/request", assignment(kind, 2))));
    Collections.shuffle(changes, random);
    boolean isStaggered = random.nextBoolean();
    AtomicLong newestRev = new AtomicLong();
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Change change : changes) {
        long stagger = isStaggered ? random.nextLong(MAX_STAGGER_NANOS) : 0;
        callers.execute(
            () -> {
              LockSupport.parkNanos(stagger);
              newestRev.accumulateAndGet(apply(n, change), Math::max);
            });
      }
    }
    return newestRev.get();
  }

  /** Makes and logs a change. Returns the message's revision, or 0 if the change was rejected. */
  private long apply(long n, Change change) {
    long began = world.journal().now();
    Result result = change.call().get();
    Response response = result.response();
    world
        .journal()
        .write(
            at ->
                new Event.RequestChange(
                    at,
                    began,
                    n,
                    change.assignee().userId(),
                    change.action(),
                    response.status(),
                    result.tries()));
    return response.body().path("rev").asLong();
  }

  /** Reads again if an attempt that timed out changes the message while the lists are read. */
  private void logOutcome(long n, String path, long newestRev) {
    while (!world.isClosed()) {
      JsonNode message = get(requester, path);
      List<String> owedBy =
          users.stream()
              .filter(user -> isListed(user, "owed", message))
              .map(SimulatedUser::userId)
              .toList();
      boolean awaited = isListed(requester, "awaited", message);
      if (message.path("rev").asLong() >= newestRev && message.equals(get(requester, path))) {
        world
            .journal()
            .write(at -> new Event.RequestOutcome(at, n, message.path("request"), owedBy, awaited));
        return;
      }
      world.think(INTERVAL.toNanos());
    }
  }

  private boolean isListed(SimulatedUser user, String list, JsonNode message) {
    return get(user, "/requests")
        .path(list)
        .valueStream()
        .anyMatch(listed -> listed.path("message_id").equals(message.path("message_id")));
  }

  private JsonNode get(SimulatedUser user, String path) {
    return call(user, "GET", path, Map.of()).response().body();
  }

  /** Retries a request until it gets a definitive response. */
  private Result call(SimulatedUser user, String method, String path, Map<String, Object> body) {
    int tries = 0;
    while (!world.isClosed()) {
      tries++;
      try {
        Response response = api.call(user, method, path, body);
        if (!response.isRetryable()) {
          return new Result(response, tries);
        }
      } catch (IOException e) {
        // the outcome is unknown; retry
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
    return new Result(new Response(0, MissingNode.getInstance()), tries);
  }

  @Override
  public void close() {
    stopping = true;
    api.close();
  }
}
