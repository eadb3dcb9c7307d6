package io.kodama.feature.importexport.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests downloading files that are still hosted by the source chat system. */
class ImportFileFetcherTest {

  private final List<String> tokens = new CopyOnWriteArrayList<>();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        call -> {
          String path = call.getRequestURI().getPath();
          tokens.add(String.valueOf(call.getRequestHeaders().getFirst("Authorization")));
          byte[] body = path.getBytes(StandardCharsets.UTF_8);
          if (path.equals("/moved")) {
            call.getResponseHeaders().add("Location", "/plan.txt");
          } else if (path.equals("/away")) {
            call.getResponseHeaders().add("Location", "http://192.0.2.1/plan.txt");
          } else if (path.equals("/sign-in")) {
            call.getResponseHeaders().add("Content-Type", "text/html; charset=utf-8");
          }
          boolean moves = call.getResponseHeaders().containsKey("Location");
          call.sendResponseHeaders(path.equals("/gone") ? 404 : moves ? 302 : 200, body.length);
          call.getResponseBody().write(body);
          call.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private String fetch(String path) throws IOException {
    SourceFile file = file("http://localhost:" + server.getAddress().getPort() + path);
    ImportFileFetcher fetcher = new ImportFileFetcher("localhost", "xoxp-1");
    assertThat(fetcher.isAvailable(file)).isTrue();
    try (var bytes = fetcher.open(new UserListSource("none", List.of()), file)) {
      return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static SourceFile file(String url) {
    return new SourceFile("plan.txt", null, url);
  }

  @Test
  void shouldFetchWithTheToken() throws IOException {
    assertThat(fetch("/plan.txt")).isEqualTo("/plan.txt");
    assertThat(fetch("/moved")).isEqualTo("/plan.txt");
    assertThat(tokens).containsOnly("Bearer xoxp-1");
  }

  @Test
  void shouldExplainFailedDownload() {
    assertThatThrownBy(() -> fetch("/gone")).hasMessage("localhost returned HTTP 404");
    assertThatThrownBy(() -> fetch("/sign-in"))
        .hasMessage("localhost returned a web page instead of the file; check the token");
    assertThatThrownBy(() -> fetch("/away")).hasMessageStartingWith("localhost redirects to");
  }

  @Test
  void shouldFetchOnlyFromAllowedDomain() {
    ImportFileFetcher fetcher = new ImportFileFetcher("slack.com", "xoxp-1");

    assertThat(fetcher.isAvailable(file("https://files.slack.com/a"))).isTrue();
    assertThat(fetcher.isAvailable(file("https://emoji.slack-edge.com/T1/party/a.png"))).isTrue();
    for (String other :
        List.of(
            "http://files.slack.com/a",
            "https://notslack.com/a",
            "https://slack.com@other.example/a",
            "https://slack.com.other.example/a",
            "file:///etc/passwd",
            "not an address")) {
      assertThat(fetcher.isAvailable(file(other))).as(other).isFalse();
    }
    assertThat(ImportFileFetcher.NONE.isAvailable(file("https://files.slack.com/a"))).isFalse();
  }
}
