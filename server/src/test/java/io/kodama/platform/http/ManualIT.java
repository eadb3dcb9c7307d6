package io.kodama.platform.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the manual is served, by a server with the base path {@code /chat}. */
class ManualIT {

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private Path archive;
  private int port;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    archive = folder.resolve("manual.zip");
    build("<a href=\"/__manual_base__/ja/\">木霊</a>");
    port =
        vertx
            .createHttpServer()
            .requestHandler(new Manual(vertx, archive, "/chat"))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
  }

  @AfterEach
  void stop() {
    vertx.close().await();
    http.close();
  }

  @Test
  void shouldInsertBasePathAndForbidInlineScripts() throws Exception {
    HttpResponse<String> page = get("/manual/");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.body()).isEqualTo("<a href=\"/chat/manual/ja/\">木霊</a>");
    assertThat(header(page, "Content-Security-Policy"))
        .startsWith("default-src 'none'; script-src 'self'; style-src 'self';");
    assertThat(get("/manual/assets/app.1a2b.js").body()).isEqualTo("'/chat/manual/'");
  }

  @Test
  void shouldCacheHashedAssetsAndRevalidatePages() throws Exception {
    assertThat(header(get("/manual/assets/app.1a2b.js"), "Cache-Control")).endsWith("immutable");
    assertThat(header(get("/manual/"), "Cache-Control")).isEqualTo("no-cache");
  }

  @Test
  void shouldAddTrailingSlash() throws Exception {
    assertThat(header(get("/manual"), "Location")).isEqualTo("/chat/manual/");
  }

  @ParameterizedTest
  @ValueSource(strings = {"none.html", "assets", "assets/", "assets/old.js", "../manual.zip"})
  void shouldServeErrorPageForOtherPaths(String path) throws Exception {
    HttpResponse<String> page = get("/manual/" + path);

    assertThat(page.statusCode()).isEqualTo(404);
    assertThat(page.body()).isEqualTo("not found");
    assertThat(header(page, "Cache-Control")).isEqualTo("no-cache");
  }

  @Test
  void shouldExplainMissingManualAndServeEachNewBuild() throws Exception {
    assertThat(get("/manual/").statusCode()).isEqualTo(200);

    Files.delete(archive);
    assertThat(get("/manual/getting-started.html").body()).contains("./kodama manual");

    build("second");
    assertThat(get("/manual/").body()).isEqualTo("second");
  }

  @Test
  void shouldReportDamagedArchive() throws Exception {
    Files.writeString(archive, "damaged");

    assertThat(get("/manual/").statusCode()).isEqualTo(500);
  }

  private void build(String index) throws IOException {
    Map<String, String> files =
        Map.of(
            "index.html", index,
            "404.html", "not found",
            "assets/", "",
            "assets/app.1a2b.js", "'/__manual_base__/'");
    Path next = archive.resolveSibling("next.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(next))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue().getBytes(UTF_8));
      }
    }
    Files.move(next, archive, StandardCopyOption.REPLACE_EXISTING);
  }

  private HttpResponse<String> get(String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + port + path);
    return http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }

  private static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }
}
