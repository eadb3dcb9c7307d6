package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.rest.Api;
import io.kodama.model.RoomId;
import io.kodama.platform.blob.s3.FaultyS3Proxy;
import io.kodama.platform.blob.s3.FaultyS3Proxy.Fault;
import io.kodama.platform.blob.s3.S3BlobStore;
import io.kodama.platform.blob.s3.S3Config;
import io.kodama.platform.blob.s3.TestS3Server;
import io.kodama.platform.telemetry.Metrics;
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
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the file API with an S3 blob store, both healthy and failing. */
@Tag("system")
class S3FilesIT {

  @TempDir Path folder;

  private final ApiFixture api = ApiFixture.shared();
  private final HttpClient http = HttpClient.newHttpClient();
  private final String prefix = UUID.randomUUID().toString();
  private FaultyS3Proxy store;
  private S3BlobStore blobStore;
  private ApiUser ann;
  private RoomId room;

  @BeforeEach
  void open() throws IOException {
    store = new FaultyS3Proxy(TestS3Server.port());
    blobStore = createBlobStore(Optional.empty(), ApiFixture.TIMEOUT);
    ann = api.createUser().withClient(api.serve(blobStore));
    room = api.createDirectRoom(ann, api.createUser());
  }

  private S3BlobStore createBlobStore(Optional<URI> publicEndpoint, Duration timeout)
      throws IOException {
    S3Config usual = TestS3Server.config(store.port(), prefix, folder);
    return new S3BlobStore(
        new S3Config(
            usual.endpoint(),
            usual.region(),
            usual.bucket(),
            usual.prefix(),
            usual.credentials(),
            usual.accessKey(),
            usual.secretKey(),
            usual.sessionToken(),
            usual.pathStyle(),
            usual.checksums(),
            timeout,
            publicEndpoint,
            usual.drafts(),
            true),
        new Metrics(),
        InstantSource.system());
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    http.close();
    blobStore.close();
  }

  private TestResponse send(Object bytes) {
    return ann.post("/rooms/" + room + "/files?name=a.txt", bytes);
  }

  private String link(String file) {
    return ann.post("/files/links", Map.of("file_ids", List.of(file)))
        .json()
        .at("/links/0/url")
        .textValue();
  }

  private HttpRequest request(String path, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(ann.client().base() + path));
    return (headers.length == 0 ? request : request.headers(headers)).build();
  }

  private String upload(Object bytes) {
    TestResponse reply = send(bytes);
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    return reply.json().get("file_id").textValue();
  }

  @Test
  void shouldProxyDownloads() throws Exception {
    byte[] bytes = new byte[3_000_000];
    new Random(1).nextBytes(bytes);
    String link = link(upload(bytes));

    HttpResponse<byte[]> whole = http.send(request(link), BodyHandlers.ofByteArray());
    assertThat(whole.statusCode()).isEqualTo(200);
    assertThat(whole.body()).isEqualTo(bytes);
    assertThat(whole.headers().firstValue("Content-Length")).contains("3000000");
    HttpResponse<byte[]> part =
        http.send(request(link, "Range", "bytes=2999998-"), BodyHandlers.ofByteArray());
    assertThat(part.statusCode()).isEqualTo(206);
    assertThat(part.body()).containsExactly(bytes[2_999_998], bytes[2_999_999]);
    assertThat(http.send(request(link(upload(""))), BodyHandlers.ofByteArray()).body()).isEmpty();
  }

  @Test
  void shouldRedirectToPublicStoreEndpoint() throws Exception {
    blobStore.close();
    blobStore =
        createBlobStore(
            Optional.of(URI.create("http://127.0.0.1:" + TestS3Server.port())), ApiFixture.TIMEOUT);
    ann = ann.withClient(api.serve(blobStore));
    String file = upload("hello");

    HttpResponse<String> redirect = http.send(request(link(file)), BodyHandlers.ofString());

    assertThat(redirect.statusCode()).isEqualTo(302);
    URI location = URI.create(redirect.headers().firstValue("Location").orElseThrow());
    HttpResponse<String> found =
        http.send(HttpRequest.newBuilder(location).build(), BodyHandlers.ofString());
    assertThat(found.body()).isEqualTo("hello");
    assertThat(found.headers().firstValue("Content-Type")).contains("text/plain;charset=utf-8");
    assertThat(found.headers().firstValue("Content-Disposition"))
        .contains("inline; filename*=UTF-8''a.txt");
    HttpRequest withToken =
        request(Api.BASE + "/files/" + file, "Authorization", "Bearer " + ann.token());
    assertThat(http.send(withToken, BodyHandlers.ofString()).body()).isEqualTo("hello");
  }

  @Test
  void shouldReturn503WhenStoreIsUnavailable() throws Exception {
    String file = upload("hello");
    String link = link(file);
    ApiUser defaultUser = ann;

    for (Fault fault : List.of(new Fault.Busy(), new Fault.CutUpload(100))) {
      store.setFault(fault);
      assertUnavailable(fault, link);
    }
    try (S3BlobStore shortTimeoutStore =
        createBlobStore(Optional.empty(), Duration.ofMillis(100))) {
      ann = defaultUser.withClient(api.serve(shortTimeoutStore));
      Fault silent = new Fault.Silent();
      store.setFault(silent);
      assertUnavailable(silent, link(file));
    }
    ann = defaultUser;
    store.setFault(new Fault.None());
    assertThat(api.countFilesOf(ann)).as("no partial upload remains").isEqualTo(1);
    assertThat(http.send(request(link), BodyHandlers.ofString()).body()).isEqualTo("hello");
  }

  private void assertUnavailable(Fault fault, String link) throws Exception {
    TestResponse refused = send("more");
    assertThat(refused.status()).as(fault + refused.body()).isEqualTo(503);
    HttpResponse<String> absent = http.send(request(link), BodyHandlers.ofString());
    assertThat(absent.statusCode()).as(fault + absent.body()).isEqualTo(503);
    assertThat(absent.headers().firstValue("Retry-After")).isPresent();
  }

  /** Sends more requests than the API has slots for. Other requests must still succeed. */
  @Test
  void shouldNotBlockOtherRequestsWhenStoreHangs() throws Exception {
    String link = link(upload("hello"));
    store.setFault(new Fault.Silent());

    List<CompletableFuture<HttpResponse<String>>> readers =
        IntStream.range(0, 300)
            .mapToObj(i -> http.sendAsync(request(link), BodyHandlers.ofString()))
            .toList();
    // Each reader is either rejected or waits for the store.
    await()
        .until(
            () ->
                readers.stream().filter(CompletableFuture::isDone).count() + store.waiting()
                    >= readers.size());

    assertThat(ann.get("/users/me").status()).isEqualTo(200);
    assertThat(readers).as("others still wait").anyMatch(reader -> !reader.isDone());
    assertThat(
            ann.post("/rooms/" + room + "/messages", ApiFixture.newMessage("still here")).status())
        .isEqualTo(202);
    assertThat(ann.post("/auth/refresh", Map.of("refresh_token", "unknown")).status())
        .isEqualTo(401);
    store.setFault(new Fault.Busy()); // Ends the waiting requests.
    assertThat(readers).allSatisfy(r -> assertThat(r.join().statusCode()).isIn(429, 503));
  }
}
