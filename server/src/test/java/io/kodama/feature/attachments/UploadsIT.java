package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.RawRequest;
import io.kodama.model.RoomId;
import io.kodama.platform.config.Rate;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests resumable uploads with the tus protocol. */
public class UploadsIT {

  private static final String OFFSET_CONTENT_TYPE = "application/offset+octet-stream";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createDirectRoom(ann, bob);

  private static String name(String name) {
    return "filename "
        + Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8))
        + ",filetype dGV4dC9odG1s";
  }

  /** Sends a tus request. The headers are given as alternating names and values. */
  private TestResponse tus(
      ApiUser person, String method, String target, @Nullable Object body, String... headers) {
    Map<String, String> all = new HashMap<>(ValidatingApiClient.authorization(person.token()));
    all.put("Tus-Resumable", "1.0.0");
    for (int i = 0; i < headers.length; i += 2) {
      all.put(headers[i], headers[i + 1]);
    }
    return person.client().exchange(method, target, body, all);
  }

  private TestResponse requestUpload(long length, String... headers) {
    String[] all = List.of("Upload-Length", "" + length).toArray(new String[headers.length + 2]);
    System.arraycopy(headers, 0, all, 2, headers.length);
    return tus(ann, "POST", Api.BASE + "/rooms/" + room + "/uploads", null, all);
  }

  private String createUpload(long length, String name) {
    TestResponse reply = requestUpload(length, "Upload-Metadata", name(name));
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    return header(reply, "Location");
  }

  private TestResponse send(String upload, long offset, Object bytes) {
    return tus(
        ann,
        "PATCH",
        upload,
        bytes,
        "Upload-Offset",
        "" + offset,
        "Content-Type",
        OFFSET_CONTENT_TYPE);
  }

  private static String header(TestResponse reply, String name) {
    return reply.headers().firstValue(name).orElse("none");
  }

  private String offset(String upload) {
    return header(tus(ann, "HEAD", upload, null), "Upload-Offset");
  }

  /** Downloads the file that a completed upload produced. */
  private String content(TestResponse reply) {
    String target = Api.BASE + "/files/" + header(reply, "Kodama-File-Id");
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(api.client.base() + target))
            .header("Authorization", "Bearer " + ann.token())
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request, BodyHandlers.ofString()).body();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(target, e);
    }
  }

  @Test
  void shouldCreateFileWhenLastByteArrives() {
    String upload = createUpload(11, "花見 🌸.txt");
    TestResponse first = send(upload, 0, "hello ");
    TestResponse last = send(upload, 6, "world");

    assertThat(first.status()).isEqualTo(204);
    assertThat(header(first, "Upload-Offset")).isEqualTo("6");
    assertThat(header(first, "Kodama-File-Id")).isEqualTo("none");
    assertThat(header(first, "Tus-Resumable")).isEqualTo("1.0.0");
    assertThat(last.status()).isEqualTo(204);
    assertThat(content(last)).isEqualTo("hello world");
    TestResponse file =
        ann.client().exchange("GET", upload, null, ValidatingApiClient.authorization(ann.token()));
    assertThat(file.text("file_id")).isEqualTo(header(last, "Kodama-File-Id"));
    assertThat(file.text("name")).isEqualTo("花見 🌸.txt");
    assertThat(file.text("content_type")).isEqualTo("text/plain");
    assertThat(header(tus(ann, "HEAD", upload, null), "Kodama-File-Id"))
        .isEqualTo(file.text("file_id"));
  }

  @Test
  void shouldCompleteEmptyUploadImmediately() {
    TestResponse reply = requestUpload(0, "Upload-Metadata", name("empty.txt"));

    assertThat(reply.status()).isEqualTo(201);
    assertThat(content(reply)).isEmpty();
  }

  @Test
  void shouldAcceptFirstBytesInCreationRequest() {
    String target = Api.BASE + "/rooms/" + room + "/uploads";
    TestResponse created =
        tus(ann, "POST", target, "abc", "Upload-Length", "5", "Content-Type", OFFSET_CONTENT_TYPE);

    assertThat(header(created, "Upload-Offset")).isEqualTo("3");
    assertThat(content(send(header(created, "Location"), 3, "de"))).isEqualTo("abcde");
  }

  @Test
  void shouldReturnUploadMetadata() {
    String upload = createUpload(9, "a.txt");
    TestResponse head = tus(ann, "HEAD", upload, null);

    assertThat(head.status()).isEqualTo(200);
    assertThat(header(head, "Upload-Length")).isEqualTo("9");
    assertThat(header(head, "Upload-Metadata")).isEqualTo(name("a.txt"));
    assertThat(header(head, "Upload-Expires")).endsWith(" GMT");
    assertThat(header(head, "Cache-Control")).isEqualTo("no-store");
  }

  @Test
  void shouldResumeOnlyAtCurrentOffset() {
    String upload = createUpload(6, "a.txt");

    assertThat(send(upload, 1, "x").status()).isEqualTo(409);
    assertThat(send(upload, 0, "abc").status()).isEqualTo(204);
    assertThat(send(upload, 0, "abc").code()).isEqualTo("other_offset");
    assertThat(send(upload, 3, "defg").status()).isEqualTo(413);
    assertThat(offset(upload)).isEqualTo("3");
    assertThat(content(send(upload, 3, "def"))).isEqualTo("abcdef");
  }

  @Test
  void shouldRestrictUploadToItsCreator() {
    String upload = createUpload(3, "a.txt");

    assertThat(tus(bob, "HEAD", upload, null).status()).isEqualTo(404);
    assertThat(bob.get(upload.substring(Api.BASE.length())).status()).isEqualTo(404);
    assertThat(tus(bob, "DELETE", upload, null).status()).isEqualTo(404);
    assertThat(ann.get(upload.substring(Api.BASE.length())).status()).isEqualTo(404);
    assertThat(tus(ann, "DELETE", upload, null).status()).isEqualTo(204);
    assertThat(tus(ann, "HEAD", upload, null).status()).isEqualTo(404);
    assertThat(send(upload, 0, "abc").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource({
    "Upload-Length, -1, 422",
    "Upload-Length, '', 422",
    "Upload-Length, 1e3, 422",
    "Upload-Length, 99999999999999999999, 422",
    "Upload-Length, 1099511627776, 413",
    "Upload-Metadata, filename ???, 422",
    "Tus-Resumable, 0.2.2, 412"
  })
  void shouldRejectInvalidCreationRequest(String header, String value, int status) {
    String target = Api.BASE + "/rooms/" + room + "/uploads";
    TestResponse reply = tus(ann, "POST", target, null, "Upload-Length", "3", header, value);

    assertThat(reply.status()).as(reply.body()).isEqualTo(status);
    assertThat(reply.headers().firstValue("Tus-Version")).contains("1.0.0");
  }

  @Test
  void shouldRejectWrongContentTypeOrMissingOffset() {
    String upload = createUpload(3, "a.txt");

    assertThat(tus(ann, "PATCH", upload, "abc", "Upload-Offset", "0").status()).isEqualTo(415);
    assertThat(tus(ann, "PATCH", upload, "abc", "Content-Type", OFFSET_CONTENT_TYPE).status())
        .isEqualTo(422);
  }

  @Test
  void shouldSupportMethodOverride() {
    String upload = createUpload(3, "a.txt");
    String[] patch = {
      "X-HTTP-Method-Override", "PATCH", "Upload-Offset", "0", "Content-Type", OFFSET_CONTENT_TYPE
    };

    assertThat(content(tus(ann, "POST", upload, "abc", patch))).isEqualTo("abc");
    assertThat(tus(ann, "POST", upload, null, "X-HTTP-Method-Override", "DELETE").status())
        .isEqualTo(204);
    assertThat(tus(ann, "POST", upload, null).status()).isEqualTo(422);
  }

  @Test
  void shouldAdvertiseTusCapabilities() {
    String request =
        "OPTIONS " + Api.BASE + "/rooms/" + room + "/uploads HTTP/1.1\r\nHost: x\r\n\r\n";
    try (RawRequest options = RawRequest.to(api.client.base(), request)) {
      assertThat(options.readHead())
          .startsWith("HTTP/1.1 204")
          .containsIgnoringCase("\r\nTus-Version: 1.0.0\r\n")
          .containsIgnoringCase("\r\nAllow: POST\r\n")
          .contains("creation", "expiration", "termination");
    }
  }

  /**
   * Sends the start of a body and then stalls, like a phone that changed networks. Returns once the
   * server has read the bytes into a draft, because an earlier {@code HEAD} would discard them.
   */
  private RawRequest stalledPatch(String upload, int length, String beginning) throws IOException {
    Path probe = api.blobStore.createTempFile();
    Files.deleteIfExists(probe);
    File drafts = probe.getParent().toFile();
    List<String> before = List.of(drafts.list());
    RawRequest request = unfinishedPatch(upload, length, beginning);
    await().until(() -> !before.containsAll(List.of(drafts.list())));
    return request;
  }

  private RawRequest unfinishedPatch(String upload, int length, String beginning) {
    return RawRequest.to(
        api.client.base(),
        """
        PATCH %s HTTP/1.1
        Host: x
        Authorization: Bearer %s
        Tus-Resumable: 1.0.0
        Upload-Offset: 0
        Content-Type: %s
        Content-Length: %d

        %s"""
            .formatted(upload, ann.token(), OFFSET_CONTENT_TYPE, length, beginning)
            .replace("\n", "\r\n"));
  }

  @Test
  void shouldResumeWhileOldConnectionIsStalled() throws IOException {
    String upload = createUpload(10, "a.txt");
    try (RawRequest old = stalledPatch(upload, 10, "01234")) {
      await().until(() -> offset(upload).equals("5"));

      assertThat(content(send(upload, 5, "56789"))).isEqualTo("0123456789");
      assertThat(old.readHead()).startsWith("HTTP/1.1 408");
    }
  }

  @Test
  void shouldKeepBytesReceivedBeforeDisconnect() throws IOException {
    String upload = createUpload(10, "a.txt");
    stalledPatch(upload, 10, "0123").close();

    await().until(() -> offset(upload).equals("4"));
    assertThat(content(send(upload, 4, "456789"))).isEqualTo("0123456789");
  }

  /**
   * With two servers in a cluster, the newer request wins even though the other server is unaware
   * of it.
   */
  @Test
  void shouldResumeOnAnotherServer() throws IOException {
    Rate many = Rate.perSecond(1000, 1000);
    ApiUser elsewhere = ann.withClient(api.serve(ApiFixture.settings(many, many, many, 16)));
    String upload = createUpload(6, "a.txt");
    try (RawRequest old = stalledPatch(upload, 6, "abc")) {
      String[] from = {"Upload-Offset", "0", "Content-Type", OFFSET_CONTENT_TYPE};
      assertThat(header(tus(elsewhere, "PATCH", upload, "abcd", from), "Upload-Offset"))
          .isEqualTo("4");

      old.send("def");

      assertThat(old.readHead()).startsWith("HTTP/1.1 409");
      assertThat(content(send(upload, 4, "ef"))).isEqualTo("abcdef");
    }
  }
}
