package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.CurrentCluster;
import io.kodama.core.call.CallClient;
import io.kodama.e2e.TestUsers.TestUser;
import io.kodama.local.ClusterComponent;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests push notifications in a cluster, also when the sending process dies. */
@ExtendWith(DeploymentResolver.class)
@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.FIRST_FAULTS)
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterPushIT {

  private static final int USERS = 100;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The bodies of the notifications, by device token. */
  private final Map<String, List<String>> bodies = new ConcurrentHashMap<>();

  /** The newest message that each device was notified of, by device token. */
  private final Map<String, Long> notified = new ConcurrentHashMap<>();

  private final HttpClient http = HttpClient.newHttpClient();
  private HttpServer service;
  private Deployment.Cluster cluster;

  @BeforeAll
  void start(Deployment.Cluster shared) throws IOException {
    service =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Deployment.PUSH_PORT), 0);
    service.createContext("/", this::recordNotification);
    service.start();
    cluster = shared;
  }

  @AfterAll
  void stop() {
    service.stop(0);
  }

  private void recordNotification(HttpExchange call) throws IOException {
    try (call) {
      JsonNode notification = JSON.readTree(call.getRequestBody());
      notified.merge(
          notification.get("token").asText(), notification.get("seq").asLong(), Math::max);
      bodies
          .computeIfAbsent(notification.get("token").asText(), _ -> new CopyOnWriteArrayList<>())
          .add(notification.get("body").asText());
      call.sendResponseHeaders(204, -1);
    }
  }

  private void subscribe(TestUser person) throws Exception {
    URI device = cluster.api().resolve("/api/v1/devices/phone/push");
    String subscription =
        "{\"kind\":\"webhook\",\"subscription\":{\"token\":\"%s\"}}".formatted(person.userId());
    HttpRequest request =
        HttpRequest.newBuilder(device)
            .header("Authorization", "Bearer " + person.token())
            .header("Content-Type", "application/json")
            .PUT(BodyPublishers.ofString(subscription))
            .build();
    assertThat(http.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(204);
  }

  /** Moves the leases back by their duration, so that those of a killed process have expired. */
  private void expireLeases() {
    // SKIP LOCKED avoids deadlocks with the running notifiers.
    String updates =
        """
    UPDATE followers SET taken_until = taken_until - interval '1 minute'
    WHERE ctid IN (SELECT ctid FROM followers WHERE taken_until > now() FOR UPDATE SKIP LOCKED);
    UPDATE push_notices SET due_at = due_at - interval '1 minute'
    WHERE ctid IN (SELECT ctid FROM push_notices WHERE due_at > now() FOR UPDATE SKIP LOCKED)
    """;
    cluster.parts().postgres().sql(updates, Duration.ofMinutes(1));
  }

  private void awaitBody(TestUser user, String ending) {
    await()
        .untilAsserted(
            () -> assertThat(bodies.get(user.userId())).anyMatch(body -> body.endsWith(ending)));
  }

  @Test
  @Order(1) // before processes are killed
  void shouldRingStopAndNotifyOfMissedCall() throws Exception {
    TestUsers team = TestUsers.of(cluster, 2);
    TestUser caller = team.user(0);
    TestUser callee = team.user(1);
    subscribe(callee);
    String room = team.group();
    try (CallClient client =
        new CallClient(cluster.gateways().getFirst(), caller.token(), "laptop")) {
      String call = team.api(caller).calls().startOrJoin(room, client.sessionId()).callId();
      awaitBody(callee, "Incoming call");
      team.api(callee).calls().decline(room, call);
      awaitBody(callee, "Call declined");
      team.api(caller).calls().leave(room, client.sessionId());
      awaitBody(callee, "Missed call");
    }
  }

  @Test
  void shouldNotifyAllUsersWhenNotifierIsKilled() throws Exception {
    TestUsers team = TestUsers.of(cluster, USERS + 1);
    TestUser writer = team.user(0);
    List<TestUser> others = team.users.subList(1, USERS + 1);
    List<String> rooms = new ArrayList<>();
    for (TestUser other : others) {
      subscribe(other);
      rooms.add(team.group(List.of(writer, other)));
    }

    for (int round = 1; round <= 2; round++) {
      long seq = round;
      for (String room : rooms) {
        team.api(writer).send(room, UUID.randomUUID(), "wake up");
      }
      await()
          .until(
              () ->
                  notified.values().stream().filter(notifiedSeq -> notifiedSeq == seq).count()
                      >= 10);
      ClusterComponent notifier = cluster.parts().component("api-" + round);
      notifier.kill();
      notifier.start();
      expireLeases();
    }

    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () ->
                assertThat(others)
                    .allSatisfy(other -> assertThat(notified).containsEntry(other.userId(), 2L)));
  }
}
