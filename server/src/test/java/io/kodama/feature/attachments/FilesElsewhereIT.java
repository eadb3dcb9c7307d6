package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.core.rest.Api;
import io.kodama.model.RoomId;
import io.kodama.platform.blob.s3.BadStore;
import io.kodama.platform.blob.s3.BadStore.Day;
import io.kodama.platform.blob.s3.S3Vault;
import io.kodama.platform.blob.s3.TestStore;
import io.kodama.platform.config.S3Config;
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
class FilesElsewhereIT {

  @TempDir Path folder;

  private final ApiFixture api = ApiFixture.shared();
  private final HttpClient http = HttpClient.newHttpClient();
  private final String prefix = UUID.randomUUID().toString();
  private BadStore store;
  private S3Vault vault;
  private Person ann;
  private RoomId room;

  @BeforeEach
  void open() throws IOException {
    store = new BadStore(TestStore.port());
    vault = vault(Optional.empty(), ApiFixture.TIMEOUT);
    ann = api.person().at(api.serve(vault));
    room = api.direct(ann, api.person());
  }

  private S3Vault vault(Optional<URI> publicEndpoint, Duration timeout) throws IOException {
    S3Config usual = TestStore.at(store.port(), prefix, folder);
    return new S3Vault(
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
    vault.close();
  }

  private Reply send(Object bytes) {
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

  private String sent(Object bytes) {
    Reply reply = send(bytes);
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    return reply.json().get("file_id").textValue();
  }

  @Test
  void shouldPassThroughThisServer() throws Exception {
    byte[] bytes = new byte[3_000_000];
    new Random(1).nextBytes(bytes);
    String link = link(sent(bytes));

    HttpResponse<byte[]> whole = http.send(request(link), BodyHandlers.ofByteArray());
    assertThat(whole.statusCode()).isEqualTo(200);
    assertThat(whole.body()).isEqualTo(bytes);
    assertThat(whole.headers().firstValue("Content-Length")).contains("3000000");
    HttpResponse<byte[]> part =
        http.send(request(link, "Range", "bytes=2999998-"), BodyHandlers.ofByteArray());
    assertThat(part.statusCode()).isEqualTo(206);
    assertThat(part.body()).containsExactly(bytes[2_999_998], bytes[2_999_999]);
    assertThat(http.send(request(link(sent(""))), BodyHandlers.ofByteArray()).body()).isEmpty();
  }

  @Test
  void shouldLeadToTheStoreWhereBrowsersReachIt() throws Exception {
    vault.close();
    vault =
        vault(Optional.of(URI.create("http://127.0.0.1:" + TestStore.port())), ApiFixture.TIMEOUT);
    ann = ann.at(api.serve(vault));
    String file = sent("hello");

    HttpResponse<String> led = http.send(request(link(file)), BodyHandlers.ofString());

    assertThat(led.statusCode()).isEqualTo(302);
    URI place = URI.create(led.headers().firstValue("Location").orElseThrow());
    HttpResponse<String> found =
        http.send(HttpRequest.newBuilder(place).build(), BodyHandlers.ofString());
    assertThat(found.body()).isEqualTo("hello");
    assertThat(found.headers().firstValue("Content-Type")).contains("text/plain;charset=utf-8");
    assertThat(found.headers().firstValue("Content-Disposition"))
        .contains("inline; filename*=UTF-8''a.txt");
    HttpRequest withToken =
        request(Api.BASE + "/files/" + file, "Authorization", "Bearer " + ann.token());
    assertThat(http.send(withToken, BodyHandlers.ofString()).body()).isEqualTo("hello");
  }

  @Test
  void shouldSayThatItIsAway() throws Exception {
    String file = sent("hello");
    String link = link(file);
    Person patient = ann;

    for (Day day : List.of(new Day.Busy(), new Day.CutUpload(100))) {
      store.have(day);
      assertUnavailable(day, link);
    }
    try (S3Vault impatient = vault(Optional.empty(), Duration.ofMillis(100))) {
      ann = patient.at(api.serve(impatient));
      Day silent = new Day.Silent();
      store.have(silent);
      assertUnavailable(silent, link(file));
    }
    ann = patient;
    store.have(new Day.Good());
    assertThat(api.filesSentBy(ann)).as("nothing is half there").isEqualTo(1);
    assertThat(http.send(request(link), BodyHandlers.ofString()).body()).isEqualTo("hello");
  }

  private void assertUnavailable(Day day, String link) throws Exception {
    Reply refused = send("more");
    assertThat(refused.status()).as(day + refused.body()).isEqualTo(503);
    HttpResponse<String> absent = http.send(request(link), BodyHandlers.ofString());
    assertThat(absent.statusCode()).as(day + absent.body()).isEqualTo(503);
    assertThat(absent.headers().firstValue("Retry-After")).isPresent();
  }

  /** Sends more requests than the API has slots for. Other requests must still succeed. */
  @Test
  void shouldHoldUpNobodyElse() throws Exception {
    String link = link(sent("hello"));
    store.have(new Day.Silent());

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
    assertThat(ann.post("/rooms/" + room + "/messages", ApiFixture.message("still here")).status())
        .isEqualTo(202);
    store.have(new Day.Busy()); // Ends the waiting requests.
    assertThat(readers).allSatisfy(r -> assertThat(r.join().statusCode()).isEqualTo(503));
  }
}
