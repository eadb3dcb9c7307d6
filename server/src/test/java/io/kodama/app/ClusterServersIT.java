package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.app.doctor.Diagnosis;
import io.kodama.app.doctor.Doctor;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.Session;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.ingest.rabbit.TestBroker;
import io.kodama.feature.scim.ScimClient;
import io.kodama.local.ClusterComponent;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.TraceCollector;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a gateway, an API server and a worker that share only the cluster's backing services. */
@Tag("system")
@Requires({Program.RABBITMQ, Program.REDIS})
@Order(TestBroker.ORDER)
class ClusterServersIT {

  private static final String PASSWORD = "correct horse battery";
  private static final String API_KEY = "key-of-the-cluster-test-0123456789";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir private static Path folder;
  private static TestBackingServices services;
  private static TraceCollector collector;
  private static Server gateway;
  private static Server api;
  private static Server worker;

  @BeforeAll
  static void start() throws Exception {
    services = TestBackingServices.start(folder);
    collector = new TraceCollector();
    worker = server("worker");
    api = server("api");
    gateway = server("gateway");
    // The first user to register becomes the administrator.
    KodamaApi.at(URI.create(api.url())).register("aiko", PASSWORD, null);
  }

  @AfterAll
  static void stop() {
    List.of(gateway, api, worker).forEach(Server::close);
    collector.close();
    services.close();
    HTTP.close();
  }

  private static Server server(String role) throws StartupException {
    Map<String, String> settings = services.settings(role + "-1", role);
    settings.put("api-key", API_KEY);
    settings.put("tracing.endpoint", collector.endpoint());
    settings.put("tracing.one-in", "1");
    return Server.start(TestServers.config(folder.resolve("shared"), settings));
  }

  @Test
  void shouldDeliverMessagesAcrossProcesses() throws Exception {
    KodamaApi open = KodamaApi.at(URI.create(api.url()));
    Session session = open.login("aiko", PASSWORD, "laptop");
    KodamaApi aiko = open.as(session.accessToken());
    String room = aiko.createChannel("general").roomId();
    try (RawConnection connection = RawConnection.open(URI.create(gateway.url()))) {
      connection.hello(session.accessToken(), "laptop");

      aiko.send(room, UUID.randomUUID(), "over HTTP");
      ServerFrame.Live first = connection.await(ServerFrame.Live.class, TIMEOUT);
      connection.send(
          new ClientFrame.Send(UUID.randomUUID().toString(), room, "over WebSocket", "text"));
      connection.await(ServerFrame.Ack.class, TIMEOUT);

      assertThat(first.message().content()).isEqualTo("over HTTP");
      await()
          .untilAsserted(
              () ->
                  assertThat(aiko.messages(room, null, null, null).messages())
                      .extracting(message -> message.content())
                      .containsExactly("over HTTP", "over WebSocket"));
      await().until(() -> aiko.stats().connections() == 1);
    }
  }

  /** The gateway is not notified and must detect the deactivation itself. */
  @Test
  void shouldDisconnectUserDeactivatedOnAnotherProcess() throws Exception {
    KodamaApi open = KodamaApi.at(URI.create(api.url()));
    TestAdmin aiko = TestAdmin.at(api, open.login("aiko", PASSWORD).accessToken());
    Session leaver = open.register("daichi", PASSWORD, null, "laptop");
    try (RawConnection connection = RawConnection.open(URI.create(gateway.url()))) {
      connection.hello(leaver.accessToken(), "laptop");

      aiko.deactivate(leaver.user().userId());

      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(4401);
    }
  }

  @Test
  void shouldDisconnectUserDisabledThroughScim() throws Exception {
    Session leaver = KodamaApi.at(URI.create(api.url())).register("emi", PASSWORD, null, "laptop");

    try (RawConnection connection = RawConnection.open(URI.create(gateway.url()))) {
      connection.hello(leaver.accessToken(), "laptop");
      new ScimClient(URI.create(api.url()), API_KEY)
          .patch(
              "/Users/" + leaver.user().userId(),
              "{'op': 'Replace', 'path': 'active', 'value': 'False'}");

      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(4401);
    }
  }

  @Test
  void shouldTraceMessageAcrossProcesses() throws Exception {
    KodamaApi open = KodamaApi.at(URI.create(api.url()));
    open.register("chiyo", PASSWORD, null);
    Session session = open.login("chiyo", PASSWORD, "laptop");
    String room = open.as(session.accessToken()).createChannel("followed").roomId();
    UUID message = UUID.randomUUID();
    try (RawConnection connection = RawConnection.open(URI.create(gateway.url()))) {
      connection.hello(session.accessToken(), "laptop");
      connection.send(new ClientFrame.Send(message.toString(), room, "hello", "text"));
      connection.await(ServerFrame.Live.class, TIMEOUT);
    }

    await()
        .untilAsserted(
            () ->
                assertThat(collector.spansOf(message))
                    .extracting(step -> step.server() + " " + step.name())
                    .containsExactlyInAnyOrder(
                        "worker-1 message",
                        "worker-1 wait",
                        "worker-1 commit",
                        "gateway-1 ack",
                        "gateway-1 deliver"));
    String root =
        collector.spansOf(message).stream()
            .filter(step -> step.parent().isEmpty())
            .findFirst()
            .orElseThrow()
            .id();
    assertThat(collector.spansOf(message))
        .filteredOn(step -> !step.id().equals(root))
        .allMatch(step -> step.parent().equals(root));
  }

  @Test
  void shouldServeOnlyRoutesOfOwnRole() throws Exception {
    assertThat(get(gateway, "/api/v1/users/me").statusCode()).isEqualTo(404);
    assertThat(get(worker, "/").statusCode()).isEqualTo(404);
    assertThat(get(api, "/").statusCode()).isEqualTo(200);
    assertThatThrownBy(() -> RawConnection.open(URI.create(api.url())).close())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("404");
  }

  @Test
  void shouldReportFailedDependencyAndRecoverReadiness() throws Exception {
    List<Server> all = List.of(gateway, api, worker);
    for (Server server : all) {
      assertThat(get(server, "/health/ready").body())
          .contains("\"redis\":true", "\"database\":true", "\"rabbitmq\":true");
    }

    services.redis().kill();
    for (Server server : all) {
      // The subscription of a gateway can fail before its command connection.
      await().until(() -> get(server, "/health/ready").body().contains("\"redis\":false"));
      assertThat(get(server, "/health/ready").statusCode()).isEqualTo(503);
      assertThat(get(server, "/health/ready").body())
          .contains("\"redis\":false", "\"database\":true", "\"rabbitmq\":true");
      assertThat(get(server, "/health/live").statusCode()).isEqualTo(200);
    }

    services.redis().start();
    for (Server server : all) {
      await().until(() -> get(server, "/health/ready").statusCode() == 200);
    }
  }

  private static HttpResponse<String> get(Server server, String path)
      throws IOException, InterruptedException {
    return HTTP.send(
        HttpRequest.newBuilder(URI.create(server.url() + path)).build(), BodyHandlers.ofString());
  }

  @Test
  void shouldDiagnoseServicesAndProcesses() {
    Map<String, String> settings = services.settings("api-1", "api");
    settings.put("http.port", String.valueOf(api.port()));

    settings.merge(
        "rabbit.urls",
        ",amqp://user:planted@127.0.0.1:" + ClusterComponent.freePort(),
        String::concat);

    // Processes announce themselves every two seconds.
    await()
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              Diagnosis diagnosis = new Diagnosis();

              new Doctor(
                      TestServers.config(folder.resolve("shared"), settings),
                      InstantSource.system(),
                      diagnosis)
                  .run();

              assertThat(diagnosis.report(true).replaceAll(" +", " "))
                  .contains(
                      "ok database",
                      "ok redis",
                      "ok server",
                      "process worker-1",
                      "PROBLEM rabbitmq 1 of 2")
                  .doesNotContain("planted", "No process");
            });
  }
}
