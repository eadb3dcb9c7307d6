package io.kodama.local;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Creates the AOT cache for the servers that tests start, from a short conversation on a cluster
 * node with all roles. A node then starts in half the time that it needs with the class archive of
 * an embedded server.
 */
final class AotCacheTraining {
  private AotCacheTraining() {}

  /** Takes the paths of the server's jar and of the cache. */
  public static void main(String[] arguments) throws IOException {
    Path jar = Path.of(arguments[0]).toAbsolutePath();
    Path folder = Files.createTempDirectory("kodama-training");
    String recording = "-XX:AOTConfiguration=" + folder.resolve("recording");
    try {
      runNode(
          folder,
          new ServerProgram(
              List.of(
                  "-XX:AOTMode=record",
                  recording,
                  "-XX:+UnlockDiagnosticVMOptions",
                  "-XX:-AOTRecordTraining",
                  "-jar",
                  jar.toString())));
      String cache = "-XX:AOTCache=" + arguments[1];
      KodamaProcess.run(
          new ServerProgram(
              List.of("-XX:AOTMode=create", recording, cache, "-Xmx1g", "-jar", jar.toString())),
          Duration.ofMinutes(5),
          "run");
    } finally {
      SystemPrograms.deleteRecursively(folder);
    }
  }

  private static void runNode(Path folder, ServerProgram program) throws IOException {
    Path config = folder.resolve("kodama.yaml");
    try (RabbitNode rabbit = RabbitNode.temporary(folder.resolve("rabbit"));
        RedisServer redis = RedisServer.temporary(folder.resolve("redis"));
        PostgresServer postgres = PostgresServer.temporary(folder.resolve("postgres"));
        KodamaProcess node =
            new KodamaProcess(
                "node",
                "api",
                folder,
                program,
                SystemPrograms.freePort(),
                "384m",
                List.of("--config=" + config))) {
      Files.writeString(
          config,
          """
          composition: cluster
          data.dir: data
          db.url: %s
          db.user: %s
          redis.url: %s
          rabbit.urls: %s
          ingest.partitions: 1
          """
              .formatted(postgres.jdbcUrl(), postgres.user(), redis.uri(), rabbit.uri()));
      rabbit.launch();
      List.of(redis, postgres, rabbit, node).forEach(ClusterComponent::start);
      try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
        new User(http, node.port()).chat();
      }
    }
  }

  /** Makes the server load the classes that most tests need. */
  private static final class User {
    private final HttpClient http;
    private final String address;
    private String token = "";

    User(HttpClient http, int port) {
      this.http = http;
      this.address = "://127.0.0.1:" + port;
    }

    void chat() {
      token =
          field(
              "access_token",
              call("auth/register", "{'username':'ann','password':'correct horse battery'}"));
      WebSocket socket =
          http.newWebSocketBuilder()
              .subprotocols("kodama.v1")
              .buildAsync(URI.create("ws" + address + "/ws"), new WebSocket.Listener() {})
              .join();
      try {
        socket
            .sendText(json("{'type':'hello','device_id':'a','token':'%s'}".formatted(token)), true)
            .join();
        String room =
            "rooms/" + field("room_id", call("rooms", "{'room_type':'channel','name':'a'}"));
        call(
            room + "/messages",
            "{'client_id':'%s','content':'hello'}".formatted(UUID.randomUUID()));
        for (String path :
            List.of(
                "server",
                "users/me",
                "rooms",
                room + "/members",
                room + "/messages",
                "search?q=hello")) {
          call(path, "");
        }
      } finally {
        socket.abort();
      }
    }

    private String call(String path, String body) {
      var request = HttpRequest.newBuilder(URI.create("http" + address + "/api/v1/" + path));
      if (!token.isEmpty()) {
        request.header("Authorization", "Bearer " + token);
      }
      if (!body.isEmpty()) {
        request.POST(BodyPublishers.ofString(json(body)));
      }
      var response = http.sendAsync(request.build(), BodyHandlers.ofString()).join();
      if (response.statusCode() >= 300) {
        throw new IllegalStateException(path + " failed: " + response.body());
      }
      return response.body();
    }

    private static String json(String singleQuoted) {
      return singleQuoted.replace('\'', '"');
    }

    private static String field(String name, String body) {
      return body.replaceFirst(json("(?s).*?'" + name + "':'([^']+)'.*"), "$1");
    }
  }
}
