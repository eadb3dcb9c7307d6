package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.kodama.verify.history.Event;
import io.kodama.verify.workload.MessageApiClient.Response;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Creates one task or approval after another in a separate room. Three users respond to each at the
 * same time, while the requester replaces the second assignee with the third.
 */
public final class RequestWorkload implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofMillis(300);
  private static final long MAX_STAGGER_NANOS = Duration.ofMillis(20).toNanos();

  private record Result(Response response, int tries) {}

  private final RunContext world;
  private final MessageApiClient api;
  private final SimulatedUser requester;
  private final List<SimulatedUser> users;
  private final String room;
  private final SplittableRandom random;
  private final AtomicLong newestRev = new AtomicLong();
  private final Thread thread = Thread.ofVirtual().name("requests").unstarted(this::repeat);
  private volatile boolean stopping;

  public RequestWorkload(
      RunContext world, Provisioner admin, URI server, String name, SplittableRandom random) {
    this.world = world;
    this.api = new MessageApiClient(server);
    this.random = random;
    this.requester = admin.createUser(name + "-asks");
    this.users = admin.createUsers(name + "-owes", 3, -3);
    this.room =
        admin.createGroup(
            name,
            Stream.concat(Stream.of(requester), users.stream())
                .map(SimulatedUser::userId)
                .toList());
  }

  public void start() {
    thread.start();
  }

  /** Waits for the end of the current request. Returns false on timeout. */
  public boolean finish(Duration timeout) throws InterruptedException {
    stopping = true;
    return thread.join(timeout);
  }

  private void repeat() {
    for (long n = 0; !stopping; n++) {
      String kind = n % 2 == 0 ? "task" : "approval";
      String path = send(n);
      // Servers reject requests until the end of a rolling upgrade.
      if (call(requester, "PUT", path + "/request", assignment(kind, 1)).response().isSuccess()) {
        race(n, kind, path);
        logOutcome(n, path);
      }
      world.think(INTERVAL.toNanos());
    }
  }

  /** Returns the path of the stored message. */
  private String send(long n) {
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

  private void race(long n, String kind, String path) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (SimulatedUser user : users) {
        String status =
            kind.equals("task") ? "done" : random.nextInt(4) == 0 ? "declined" : "approved";
        Map<String, Object> body = Map.of("status", status, "content", "request " + n);
        threads.execute(change(n, user, user, status, path + "/request/response", body));
      }
      threads.execute(
          change(n, requester, users.get(2), Event.ASSIGN, path + "/request", assignment(kind, 2)));
    }
  }

  private Runnable change(
      long n,
      SimulatedUser caller,
      SimulatedUser assignee,
      String action,
      String path,
      Map<String, Object> body) {
    long stagger = random.nextLong(MAX_STAGGER_NANOS);
    return () -> {
      LockSupport.parkNanos(stagger);
      Result result = call(caller, "PUT", path, body);
      Response response = result.response();
      newestRev.accumulateAndGet(response.body().path("rev").asLong(), Math::max);
      world
          .journal()
          .write(
              at ->
                  new Event.RequestChange(
                      at, n, assignee.userId(), action, response.status(), result.tries()));
    };
  }

  /** Reads again if an attempt that timed out changes the message while the lists are read. */
  private void logOutcome(long n, String path) {
    while (!world.isClosed()) {
      JsonNode message = get(requester, path);
      List<String> owedBy =
          users.stream()
              .filter(user -> isListed(user, "owed", message))
              .map(SimulatedUser::userId)
              .toList();
      boolean awaited = isListed(requester, "awaited", message);
      if (message.path("rev").asLong() >= newestRev.get() && message.equals(get(requester, path))) {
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
