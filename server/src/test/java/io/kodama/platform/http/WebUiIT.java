package io.kodama.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.config.AllowedOrigins;
import io.kodama.platform.runtime.ClassPathFolder;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the web app is served, to browsers and to malicious requests. */
class WebUiIT {

  private static final String PAGE = "<!doctype html><title>page</title>";
  private static final String TITLE = "<meta property=\"og:title\" content=\"Kodama\" />";
  private static final String PREVIEW =
      TITLE + "<meta property=\"og:image\" content=\"/icons/a.png\" />";
  private static final String SCRIPT = "console.log('木霊')";

  /** A stylesheet without a precompressed variant. */
  private static final String STYLE = "body { color: green }\n".repeat(100);

  private static Vertx vertx;
  private static WebUi ui;
  private static HttpClient http;
  private static int port;

  @BeforeAll
  static void start() throws IOException {
    vertx = Vertx.vertx();
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    ui =
        new WebUi(
            Map.ofEntries(
                Map.entry("index.html", bytes(PAGE + PREVIEW)),
                Map.entry("assets/app-1a2b3c.js", bytes(SCRIPT)),
                Map.entry("assets/app-1a2b3c.js.gz", gzipped(SCRIPT)),
                Map.entry("assets/both.js", bytes("plain")),
                Map.entry("assets/both.js.gz", bytes("gzipped")),
                Map.entry("assets/both.js.br", bytes("brotli")),
                Map.entry("assets/app-4d5e6f.css", bytes(STYLE)),
                Map.entry("sw.js", bytes("self")),
                Map.entry("icons/leaf.svg", bytes("<svg/>")),
                Map.entry("manifest.webmanifest", bytes("{}")),
                Map.entry("fonts/a.woff2", bytes("font".repeat(1000))),
                Map.entry("odd", bytes("?")),
                Map.entry("api-docs/index.html", bytes("the reference")),
                Map.entry("embed/room.html", bytes("a room")),
                Map.entry("embed/assets/room-1a2b3c.js", bytes("a chunk")),
                Map.entry("assets/large.js", bytes(SCRIPT.repeat(1_000))),
                Map.entry("data.gz", bytes("a file that is compressed by itself"))),
            new ClientAddress("127.0.0.1"::equals),
            Optional.of("https://files.example"),
            new AllowedOrigins(List.of("https://shop.example")),
            "");
    SiteRouter site =
        new SiteRouter(
            path -> path.startsWith("/api/"),
            request -> request.response().setStatusCode(418).end("api"),
            ui,
            request -> request.response().end("manual"));
    port =
        vertx
            .createHttpServer()
            .requestHandler(site)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
  }

  @Test
  void shouldAllowFramingOnlyForEmbedPageAndAllowedOrigins() throws Exception {
    HttpResponse<String> room = get("/embed/room.html");
    assertThat(room.headers().firstValue("Content-Security-Policy").orElse(""))
        .endsWith("frame-ancestors 'self' https://shop.example");
    assertThat(room.headers().firstValue("Access-Control-Allow-Origin")).hasValue("*");
    assertThat(get("/").headers().firstValue("Content-Security-Policy").orElse(""))
        .endsWith("frame-ancestors 'none'");
  }

  @AfterAll
  static void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
    http.close();
  }

  @Test
  void shouldServeIndexWithStrictSecurityHeaders() throws Exception {
    HttpResponse<String> page = get("/");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.body()).startsWith(PAGE);
    assertThat(header(page, "Content-Type")).isEqualTo("text/html; charset=utf-8");
    assertThat(header(page, "Cache-Control")).isEqualTo("no-cache");
    assertThat(header(page, "Referrer-Policy")).isEqualTo("no-referrer");
    assertThat(header(page, "Content-Security-Policy"))
        .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
        .contains("media-src 'self' blob: https://files.example;")
        .doesNotContain("unsafe");
  }

  @ParameterizedTest
  @CsvSource({
    "/assets/app-1a2b3c.js, text/javascript; charset=utf-8",
    "/sw.js, text/javascript; charset=utf-8",
    "/icons/leaf.svg, image/svg+xml",
    "/manifest.webmanifest, application/manifest+json",
    "/fonts/a.woff2, font/woff2",
    "/odd, application/octet-stream",
    "/data.gz, application/octet-stream",
  })
  void shouldSetContentTypeOfEachFile(String path, String type) throws Exception {
    assertThat(header(get(path), "Content-Type")).isEqualTo(type);
  }

  @Test
  void shouldCacheHashedAssetsAndRevalidateOthers() throws Exception {
    assertThat(header(get("/assets/app-1a2b3c.js"), "Cache-Control"))
        .isEqualTo("public, max-age=31536000, immutable");
    assertThat(header(get("/embed/assets/room-1a2b3c.js"), "Cache-Control")).endsWith("immutable");
    assertThat(header(get("/embed/room.html"), "Cache-Control")).isEqualTo("no-cache");
    assertThat(header(get("/sw.js"), "Cache-Control")).isEqualTo("no-cache");

    String tag = header(get("/sw.js"), "ETag");
    HttpResponse<String> again = get("/sw.js", "If-None-Match", tag);
    assertThat(again.statusCode()).isEqualTo(304);
    assertThat(again.body()).isEmpty();
    assertThat(get("/sw.js", "If-None-Match", "W/\"other\"").statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gzip|true",
        "br, gzip;q=0.5|true",
        "identity|false",
        "gzip;q=0|false",
        "x-gzip|false"
      })
  void shouldCompressWhenClientAcceptsGzip(String accepted, boolean compressed) throws Exception {
    HttpResponse<byte[]> script =
        http.send(
            request("/assets/app-1a2b3c.js").header("Accept-Encoding", accepted).build(),
            BodyHandlers.ofByteArray());

    assertThat(script.headers().firstValue("Content-Encoding").isPresent()).isEqualTo(compressed);
    assertThat(script.body()).isEqualTo(compressed ? gzipped(SCRIPT) : bytes(SCRIPT));
    assertThat(script.headers().firstValue("Vary")).hasValue("Accept-Encoding");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gzip, deflate, br, zstd|brotli",
        "gzip, br;q=0|gzipped",
        "gzip|gzipped",
        "brx|plain",
      })
  void shouldSendSmallestAcceptedEncoding(String accepted, String form) throws Exception {
    assertThat(get("/assets/both.js", "Accept-Encoding", accepted).body()).isEqualTo(form);
    assertThat(get("/assets/both.js.br").statusCode()).isEqualTo(404);
  }

  @Test
  void shouldCompressTextThatIsNotPrecompressed() throws Exception {
    assertThat(encoding("/assets/app-4d5e6f.css")).hasValue("gzip");
    assertThat(encoding("/sw.js")).as("too small to compress").isEmpty();
    assertThat(encoding("/fonts/a.woff2")).as("no text").isEmpty();
  }

  private static Optional<String> encoding(String path) throws Exception {
    return get(path, "Accept-Encoding", "gzip").headers().firstValue("Content-Encoding");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/rooms/123", "/login", "/apixyz", "/manuals", "/a/b/c?d=e"})
  void shouldServeIndexForClientSideRoutes(String path) throws Exception {
    HttpResponse<String> page = get(path, "Accept", "text/html,application/xhtml+xml,*/*;q=0.8");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.body()).isEqualTo(get("/").body());
    assertThat(get(path, "Accept", "*/*").statusCode()).isEqualTo(404);
  }

  @Test
  void shouldUseRequestHostInPreviewImageUrl() throws Exception {
    String image = "127.0.0.1:" + port + "/icons/a.png\"";

    assertThat(get("/").body()).contains("content=\"http://" + image);
    assertThat(get("/", "X-Forwarded-Proto", "https").body())
        .contains("content=\"https://" + image);
    assertThat(get("/").body()).contains("content=\"http://" + image);
    assertThat(raw("GET / HTTP/1.1", "a\"><script>"))
        .contains("content=\"/icons/a.png\"")
        .doesNotContain("<script>");
  }

  @Test
  void shouldInsertEscapedServerName() throws Exception {
    ui.setServerName("\"><script>$1 & 木霊");
    assertThat(get("/").body()).contains("content=\"&quot;&gt;&lt;script&gt;$1 &amp; 木霊\"");
    ui.setServerName("Kodama");
    assertThat(get("/").body()).contains(TITLE);
  }

  @Test
  void shouldNotServeIndexForMissingAsset() throws Exception {
    assertThat(get("/assets/app-old.js", "Accept", "text/html").statusCode()).isEqualTo(404);
    assertThat(get("/assets/app-1a2b3c.js.gz").statusCode()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/../application.properties",
        "/assets/../../logback.xml",
        "/..%2f..%2fetc/passwd",
        "/%2e%2e/%2e%2e/etc/passwd",
        "//etc/passwd",
        "/assets/..\\..\\secret",
        "/./index.html/../../../etc/passwd",
        "/db/migration/V1__schema.sql",
        "/io/kodama/app/cli/Main.class",
      })
  void shouldRejectPathTraversal(String path) throws IOException {
    assertThat(raw("GET " + path + " HTTP/1.1")).startsWith("HTTP/1.1 404").doesNotContain("root:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/api/v1/users/me", "/api/none"})
  void shouldPassApiPathsToApi(String path) throws Exception {
    assertThat(get(path, "Accept", "text/html").statusCode()).isEqualTo(418);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/manual", "/manual/", "/manual/admin/backup.html"})
  void shouldPassManualPathsToManual(String path) throws Exception {
    assertThat(get(path, "Accept", "text/html").body()).isEqualTo("manual");
  }

  @Test
  void shouldServeIndexFileOfDirectory() throws IOException {
    assertThat(raw("GET /api-docs/ HTTP/1.1")).startsWith("HTTP/1.1 200").endsWith("the reference");
    assertThat(raw("GET /api-docs HTTP/1.1"))
        .startsWith("HTTP/1.1 308")
        .containsIgnoringCase("Location: api-docs/");
  }

  @Test
  void shouldPassPostRequestsToApi() throws Exception {
    HttpRequest post = request("/").POST(HttpRequest.BodyPublishers.noBody()).build();

    assertThat(http.send(post, BodyHandlers.ofString()).statusCode()).isEqualTo(418);
  }

  @Test
  void shouldAnswerHeadWithoutABody() throws IOException {
    assertThat(raw("HEAD /index.html HTTP/1.1"))
        .startsWith("HTTP/1.1 200")
        .containsIgnoringCase("Content-Length: " + (PAGE + PREVIEW + "http://localhost").length())
        .doesNotContain("<title>");
  }

  @Test
  void shouldBundleIndexOnClassPath() {
    assertThat(ClassPathFolder.read("web", "index.html")).containsKey("index.html");
  }

  @Test
  void shouldReadAFolderOfAJar() {
    assertThat(ClassPathFolder.read("org/jspecify", "annotations/NullMarked.class"))
        .containsKey("annotations/Nullable.class");
  }

  private static HttpResponse<String> get(String path, String... headers) throws Exception {
    HttpRequest.Builder request = request(path);
    return http.send(
        (headers.length == 0 ? request : request.headers(headers)).build(),
        BodyHandlers.ofString());
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
  }

  /** Sends a request line that no HTTP client would send, and returns the raw response. */
  private static String raw(String requestLine) throws IOException {
    return raw(requestLine, "localhost");
  }

  private static String raw(String requestLine, String host) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        OutputStream out = socket.getOutputStream();
        InputStream in = socket.getInputStream()) {
      out.write(bytes(requestLine + "\r\nHost: " + host + "\r\nConnection: close\r\n\r\n"));
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void shouldServeALargeFileUncompressedOnRequest() throws Exception {
    assertThat(encoding("/assets/large.js")).hasValue("gzip");
    assertThat(get("/assets/large.js").body()).isEqualTo(SCRIPT.repeat(1_000));
  }

  private static byte[] gzipped(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(bytes(text));
    }
    return bytes.toByteArray();
  }
}
