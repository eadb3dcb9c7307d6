package io.kodama.core.uploads;

import static io.kodama.core.uploads.TestClamd.MARKER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.rest.Api;
import io.kodama.feature.health.HealthProbe;
import io.kodama.feature.health.HealthProbes;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.CLAMD)
class UploadPolicyIT {

  private static final String TYPE = "This file type is not allowed.";
  private static final String MALWARE = "The virus scanner found malware in this file.";
  private static final String ENCRYPTED = "The virus scanner cannot check an encrypted file.";
  private static final String LIMIT = "This file exceeds the limits of the virus scanner.";
  private static final String OUTAGE = "The virus scanner is unavailable.";
  private static final byte[] CLEAN = "meeting notes".getBytes(UTF_8);
  private static final byte[] INFECTED = MARKER.getBytes(UTF_8);

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final String room = api.createGroup(ann).toString();
  private TestClamd clamd;

  @BeforeEach
  void startScanner(@TempDir Path folder) throws IOException {
    clamd = new TestClamd(folder, true);
  }

  @AfterEach
  void stopScanner() {
    clamd.close();
    api.resetConfig();
  }

  @Test
  void shouldCheckTheNameAndContentOfEveryUpload() {
    api.configure("uploads.allowed-types", "txt");
    byte[] pdf = "%PDF-1.7\n".getBytes(UTF_8);

    assertThat(upload("a.txt", CLEAN).status()).isEqualTo(201);
    assertRejected(upload("a.exe", CLEAN), 422, TYPE);
    assertRejected(upload("a.txt", pdf), 422, TYPE);
    assertRejected(createResumable("a.exe", CLEAN), 422, TYPE);
    assertRejected(tus("PATCH", resumable(pdf), pdf), 422, TYPE);
    assertThat(api.countFilesOf(ann)).isEqualTo(1);
  }

  @Test
  void shouldRejectAndAuditInfectedUploads() throws IOException {
    api.configure("uploads.clamd", clamd.tcpAddress());
    String resumable = resumable(INFECTED);

    assertRejected(upload("secret.txt", INFECTED), 422, MALWARE);
    assertRejected(tus("PATCH", resumable, INFECTED), 422, MALWARE);
    assertRejected(ann.put("/users/me/picture", png(MARKER)), 422, MALWARE);
    assertRejected(ann.put("/emoji/infected", png(MARKER)), 422, MALWARE);

    assertThat(tus("GET", resumable, null).status()).isEqualTo(404);
    assertThat(api.countFilesOf(ann)).isZero();
    assertThat(detections())
        .hasSize(4)
        .allSatisfy(
            entry ->
                assertThat(entry.toString())
                    .contains("Kodama.Test", "sha256")
                    .doesNotContain("secret"));
    assertThat(upload("empty.txt", new byte[0]).status()).isEqualTo(201);
  }

  @Test
  void shouldScanFilesThatWereStoredBeforeAndNeverDeleteThem() throws IOException {
    String infected = send(upload("a.png", png(MARKER)));
    String copy = forwardFirstMessage();
    String clean = send(upload("b.txt", CLEAN));
    api.configure("uploads.clamd", clamd.socket());
    String link =
        ann.post("/files/links", Map.of("file_ids", List.of(infected)))
            .json()
            .at("/links/0/preview_url")
            .asText();

    assertThat(link).contains("&scan=");
    assertRejected(api.client.exchange("GET", link, null, Map.of()), 403, MALWARE);
    assertRejected(download(infected), 403, MALWARE);
    assertRejected(download(copy), 403, MALWARE);
    assertThat(download(clean).body()).isEqualTo("meeting notes");
    assertThat(ann.get("/users/me/archive").body())
        .contains("blocked-files.json", clean + " b.txt")
        .doesNotContain(" a.png");
    assertThat(detections()).as("one entry for each file").hasSize(2);

    clamd.close();
    assertThat(download(clean).status()).isEqualTo(200);
    clamd.restart("a corrected signature");
    assertThat(download(infected).body()).endsWith(MARKER);
  }

  @Test
  void shouldScanImagesThatWereStoredBefore() throws IOException {
    String avatar = ann.put("/users/me/picture", png("")).text("picture_url");
    String emoji = ann.put("/emoji/scanned", png("")).text("url");
    api.configure("uploads.clamd", clamd.socket());

    for (var image : Map.of(avatar, "JFIF", emoji, "IHDR").entrySet()) {
      clamd.restart(image.getValue());
      assertRejected(api.client.exchange("GET", image.getKey(), null, Map.of()), 403, MALWARE);
      clamd.restart(MARKER);
      assertThat(api.client.exchange("GET", image.getKey(), null, Map.of()).status())
          .isEqualTo(200);
    }
    ann.delete("/emoji/scanned");
  }

  @Test
  void shouldNotCallAnEncryptedFileMalware() {
    // zip -X -P test a.zip a.txt
    byte[] zip =
        Base64.getDecoder()
            .decode(
                "UEsDBAoACQAAALMiI16+Q5DMGgAAAA4AAAAFAAAAYS50eHQa2WRd+kUenNRw6M++gU9riw"
                    + "PoeK04+ClHRlBLBwi+Q5DMGgAAAA4AAABQSwECHgMKAAkAAACzIiNevkOQzBoAAAAOAAAA"
                    + "BQAAAAAAAAABAAAApIEAAAAAYS50eHRQSwUGAAAAAAEAAQAzAAAATQAAAAAA");
    String stored = upload("a.zip", zip).text("file_id");
    api.configure("uploads.clamd", clamd.socket());

    assertRejected(upload("a.zip", zip), 422, ENCRYPTED);
    assertRejected(download(stored), 403, ENCRYPTED);
    assertThat(detections()).isEmpty();
  }

  @Test
  void shouldNotTreatAFileOverALimitAsClean() {
    String stored = upload("a.bin", new byte[1_500_000]).text("file_id");
    api.configure("uploads.clamd", clamd.socket());

    assertRejected(download(stored), 403, LIMIT); // MaxFileSize
    assertRejected(upload("a.bin", new byte[3_000_000]), 422, LIMIT); // StreamMaxLength
    api.configure("uploads.clamd", clamd.tcpAddress());
    assertRejected(upload("a.bin", new byte[9_000_000]), 422, LIMIT);
    api.configure("uploads.max-scan-size", "1KiB");
    assertRejected(createResumable("a.bin", new byte[1025]), 422, LIMIT);
    assertThat(detections()).isEmpty();
  }

  @Test
  void shouldExplainAnOutageAndLoseNothing() throws IOException {
    String unscanned = upload("a.txt", CLEAN).text("file_id");
    api.configure("uploads.clamd", clamd.socket());
    String scanned = send(upload("b.txt", CLEAN));
    String resumable = resumable(CLEAN);
    HealthProbe health = HealthProbes.scanner(api.runtimeSettings().supplier(UploadSettings.GROUP));
    clamd.close();

    assertRejected(upload("c.txt", CLEAN), 503, OUTAGE);
    assertRejected(tus("PATCH", resumable, CLEAN), 503, OUTAGE);
    assertRejected(ann.put("/users/me/picture", png("")), 503, OUTAGE);
    assertRejected(download(unscanned), 503, OUTAGE);
    assertThat(download(scanned).status()).isEqualTo(200);
    assertThat(download(forwardFirstMessage()).status()).isEqualTo(200);
    assertThat(health.run(Instant.EPOCH, Optional.empty()).orElseThrow().cause())
        .contains(clamd.socket(), "is not reachable");

    clamd.restart(MARKER);
    assertThat(download(tus("GET", resumable, null).text("file_id")).body())
        .isEqualTo("meeting notes");
    assertThat(download(unscanned).status()).isEqualTo(200);
    assertThat(health.run(Instant.EPOCH, Optional.empty())).isEmpty();
  }

  @Test
  void shouldTestUnsavedSettings(@TempDir Path other) throws IOException {
    assertThat(test(clamd.socket()).text("reports_limits")).isEqualTo("true");
    assertThat(test(other + "/missing").text("detail")).contains("is not reachable");
    assertRejected(test("clamav"), 422, "uploads.clamd: ");
    try (TestClamd lenient = new TestClamd(other, false)) {
      assertThat(test(lenient.socket()).body()).contains("\"ok\":true", "\"reports_limits\":false");
    }
    assertThat(upload("a.txt", INFECTED).status()).as("scanning is still off").isEqualTo(201);
  }

  @Test
  void shouldTimeOutAndSendNoContentToAnotherService() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
      ClamdAddress address = ClamdAddress.parse("127.0.0.1:" + other.getLocalPort());
      var result =
          CompletableFuture.supplyAsync(new ClamdClient(address, 1024, ApiFixture.TIMEOUT)::test);
      try (Socket connection = other.accept()) {
        connection.getOutputStream().write("banner\0".getBytes(UTF_8));
        assertThat(connection.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("zPING\0");
      }
      assertThat(result.join().orElseThrow())
          .contains("did not answer PING")
          .doesNotContain("banner");
      assertThat(new ClamdClient(address, 1024, Duration.ofMillis(20)).test().orElseThrow())
          .contains("did not respond");
    }
  }

  private TestResponse test(String address) {
    return api.admin()
        .post("/admin/uploads/test", Map.of("values", Map.of("uploads.clamd", address)));
  }

  private TestResponse upload(String name, byte[] content) {
    return ann.post("/rooms/" + room + "/files?name=" + name, content);
  }

  private TestResponse download(String file) {
    return ann.get("/files/" + file);
  }

  private String send(TestResponse upload) {
    return post("file_ids", List.of(upload.text("file_id")));
  }

  private String forwardFirstMessage() {
    return post("forward", Map.of("room_id", room, "seq", 1));
  }

  /** Sends a message and returns the ID of its file. */
  private String post(String field, Object value) {
    Map<String, Object> message = new HashMap<>(ApiFixture.newMessage("look"));
    message.put(field, value);
    String path = "/rooms/" + room + "/messages";
    int earlier = ann.get(path).json().get("messages").size();
    ann.post(path, message);
    return await()
        .until(
            () -> ann.get(path + "?after_seq=" + earlier).json().findValue("file_id"),
            Objects::nonNull)
        .asText();
  }

  private TestResponse createResumable(String name, byte[] content) {
    return api.client.exchange(
        "POST",
        Api.BASE + "/rooms/" + room + "/uploads",
        null,
        Map.of(
            "Authorization",
            "Bearer " + ann.token(),
            "Tus-Resumable",
            "1.0.0",
            "Upload-Length",
            "" + content.length,
            "Upload-Metadata",
            "filename " + Base64.getEncoder().encodeToString(name.getBytes(UTF_8))));
  }

  private String resumable(byte[] content) {
    return createResumable("a.txt", content).headers().firstValue("Location").orElseThrow();
  }

  private TestResponse tus(String method, String upload, byte @Nullable [] content) {
    return api.client.exchange(
        method,
        upload,
        content,
        Map.of(
            "Authorization",
            "Bearer " + ann.token(),
            "Tus-Resumable",
            "1.0.0",
            "Upload-Offset",
            "0",
            "Content-Type",
            "application/offset+octet-stream"));
  }

  private JsonNode detections() {
    return api.admin()
        .get("/admin/audit?action=malware_detected&user_id=" + ann.id())
        .json()
        .required("entries");
  }

  private static byte[] png(String trailer) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(400, 300, BufferedImage.TYPE_INT_RGB), "png", out);
    out.write(trailer.getBytes(UTF_8));
    return out.toByteArray();
  }

  private static void assertRejected(TestResponse response, int status, String reason) {
    assertThat(response.status()).as(response.body()).isEqualTo(status);
    assertThat(response.text("detail")).startsWith(reason);
    assertThat(response.json().path("reason").textValue())
        .isEqualTo(
            Map.of(
                    TYPE,
                    "file_type",
                    MALWARE,
                    "malware",
                    ENCRYPTED,
                    "encrypted_file",
                    LIMIT,
                    "scan_limit",
                    OUTAGE,
                    "scanner_unavailable")
                .get(reason));
  }
}
