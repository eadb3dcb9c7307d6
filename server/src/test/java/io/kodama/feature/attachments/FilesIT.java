package io.kodama.feature.attachments;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.RawRequest;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.zip.CRC32;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests file uploads and downloads. */
public class FilesIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createDirectRoom(ann, bob);

  private static JsonNode json(String text) {
    try {
      return new ObjectMapper().readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private TestResponse send(ApiUser person, String name, Object bytes) {
    return person.post("/rooms/" + room + "/files?name=" + encoded(name), bytes);
  }

  private JsonNode upload(String name, Object bytes) {
    TestResponse reply = send(ann, name, bytes);
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    return reply.json();
  }

  private JsonNode message(ApiUser person, Map<String, Object> fields) {
    UUID clientId = UUID.randomUUID();
    Map<String, Object> body = new HashMap<>(fields);
    body.put("client_id", clientId.toString());
    TestResponse reply = person.post("/rooms/" + room + "/messages", body);
    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
    return await()
        .until(
            () -> {
              for (JsonNode message :
                  bob.get("/rooms/" + room + "/messages").json().get("messages")) {
                if (message.get("client_id").textValue().equals(clientId.toString())) {
                  return message;
                }
              }
              return null;
            },
            found -> found != null);
  }

  private String link(ApiUser person, String file) {
    JsonNode links = person.post("/files/links", Map.of("file_ids", List.of(file))).json();
    return links.at("/links/0/url").textValue();
  }

  private HttpResponse<byte[]> download(String path, String... headers) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(api.client.base() + path));
    if (headers.length > 0) {
      request.headers(headers);
    }
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request.build(), BodyHandlers.ofByteArray());
    }
  }

  static byte[] createImage(int width, int height) throws IOException {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB), "png", png);
    return png.toByteArray();
  }

  @Test
  void shouldShareFileWithMembersOnceAttached() throws Exception {
    byte[] bytes = createImage(40, 30);
    JsonNode file = upload("花見.png", bytes);
    String id = file.get("file_id").textValue();

    assertThat(file.get("name").textValue()).isEqualTo("花見.png");
    assertThat(file.get("content_type").textValue()).isEqualTo("image/png");
    assertThat(file.get("size").longValue()).isEqualTo(bytes.length);
    assertThat(file.get("width").intValue()).isEqualTo(40);
    assertThat(file.get("height").intValue()).isEqualTo(30);
    assertThat(bob.get("/files/" + id).status()).as("before it has a message").isEqualTo(404);

    JsonNode message = message(ann, Map.of("file_ids", List.of(id)));

    assertThat(message.get("message_type").textValue()).isEqualTo("file");
    assertThat(message.get("content").textValue()).isEqualTo("花見.png");
    assertThat(message.get("files")).isEqualTo(json("[" + file + "]"));
    assertThat(bob.get("/rooms/" + room + "/files").json().at("/files/0/seq"))
        .isEqualTo(message.get("seq"));
    HttpResponse<byte[]> seen = download(link(bob, id));
    assertThat(seen.statusCode()).isEqualTo(200);
    assertThat(seen.body()).isEqualTo(bytes);
    assertThat(seen.headers().firstValue("Content-Type")).contains("image/png");
    assertThat(seen.headers().firstValue("Content-Disposition"))
        .hasValueSatisfying(value -> assertThat(value).startsWith("inline"));
    assertThat(link(bob, id)).isEqualTo(link(bob, id));
  }

  @Test
  void shouldCreateThumbnails() throws Exception {
    JsonNode file = upload("wide.png", createImage(1600, 400));
    String link = link(ann, file.get("file_id").textValue());

    assertThat(file.get("preview")).isEqualTo(json("[360,1280]"));
    BufferedImage small =
        ImageIO.read(new ByteArrayInputStream(download(link + "&preview=360").body()));
    assertThat(List.of(small.getWidth(), small.getHeight())).containsExactly(360, 90);
    assertThat(download(link + "&preview=100").statusCode()).isEqualTo(404);
    assertThat(upload("small.png", createImage(300, 200)).has("preview")).isFalse();
  }

  /** A decompression bomb: one kilobyte that declares 100,000 by 100,000 pixels. */
  @Test
  void shouldCreateNoStillThumbnailOfAnimation() throws Exception {
    for (String name : List.of("animated.png", "animated.webp")) {
      try (InputStream in =
          Objects.requireNonNull(getClass().getResourceAsStream("/animations/" + name))) {
        byte[] bytes = in.readAllBytes();
        JsonNode file = upload(name, bytes);

        assertThat(file.path("width").intValue()).as(name).isEqualTo(480);
        assertThat(file.has("preview")).as(name).isFalse();
        assertThat(download(link(ann, file.get("file_id").textValue())).body()).isEqualTo(bytes);
      }
    }
  }

  @Test
  void shouldSurviveDecompressionBomb() throws Exception {
    byte[] bomb = createImage(400, 300);
    ByteBuffer.wrap(bomb).putInt(16, 100_000).putInt(20, 100_000);
    CRC32 sum = new CRC32();
    sum.update(bomb, 12, 17);
    ByteBuffer.wrap(bomb).putInt(29, (int) sum.getValue());

    assertThat(upload("bomb.png", bomb).has("preview")).isFalse();
    assertThat(upload("wide.png", createImage(800, 400)).has("preview"))
        .as("the next upload")
        .isTrue();
  }

  @Test
  void shouldSupportRangeRequests() throws Exception {
    String id = upload("numbers.txt", "0123456789").get("file_id").textValue();
    String link = link(ann, id);

    assertThat(download(link, "Range", "bytes=2-4").body()).asString().isEqualTo("234");
    assertThat(download(link, "Range", "bytes=7-").body()).asString().isEqualTo("789");
    assertThat(download(link, "Range", "bytes=-2").body()).asString().isEqualTo("89");
    assertThat(download(link, "Range", "bytes=5-99").headers().firstValue("Content-Range"))
        .contains("bytes 5-9/10");
    assertThat(download(link, "Range", "bytes=10-").statusCode()).isEqualTo(416);
    assertThat(download(link, "Range", "bytes=1-2,4-5").body()).hasSize(10);
    assertThat(download(link, "Range", "bytes=1-2", "If-Range", "\"old\"").body()).hasSize(10);
  }

  @Test
  void shouldAcceptMultipartUpload() {
    String form =
        """
        --x
        Content-Disposition: form-data; name="file"; filename="a.txt"
        Content-Type: text/plain

        hello
        --x--
        """
            .replace("\n", "\r\n");

    TestResponse reply = form(form);

    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    assertThat(reply.json().get("name").textValue()).isEqualTo("a.txt");
    assertThat(reply.json().get("size").intValue()).isEqualTo(5);
    assertThat(form(form.replace("; filename=\"a.txt\"", "")).status()).isEqualTo(422);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ".env.example | .env.example",
        "notes... | notes...",
        "a:b?.txt | a%3Ab%3F.txt",
        "a;b=c, <d>*.txt | a%3Bb%3Dc%2C%20%3Cd%3E%2A.txt"
      })
  void shouldKeepFileNameAndEscapeItInHeader(String name, String escaped) throws Exception {
    JsonNode file = upload(name, "hello");
    String form =
        "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"%s\"\r\n\r\nhello\r\n--x--\r\n"
            .formatted(name);

    assertThat(file.get("name").textValue()).isEqualTo(name);
    assertThat(form(form).json().get("name").textValue()).isEqualTo(name);
    HttpResponse<byte[]> response = download(link(ann, file.get("file_id").textValue()));
    assertThat(response.headers().firstValue("Content-Disposition"))
        .hasValueSatisfying(value -> assertThat(value).endsWith("; filename*=UTF-8''" + escaped));
  }

  @Test
  void shouldUseExtensionOfNameThatResemblesUri() {
    assertThat(upload("Q1: why? #2.csv", "a,b").get("content_type").textValue())
        .isEqualTo("text/csv");
  }

  private TestResponse form(String body) {
    return api.client.exchange(
        "POST",
        Api.BASE + "/rooms/" + room + "/files",
        body,
        Map.of(
            "Authorization",
            "Bearer " + ann.token(),
            "Content-Type",
            "multipart/form-data; boundary=x"));
  }

  @Test
  void shouldKeepLargeFilesByteForByte() throws Exception {
    byte[] bytes = new byte[9_000_001];
    new Random(1).nextBytes(bytes);
    String sum =
        Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-256").digest(bytes));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create(api.client.base() + Api.BASE + "/rooms/" + room + "/files?name=big"))
            .header("Authorization", "Bearer " + ann.token())
            .POST(BodyPublishers.ofByteArray(bytes));
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpResponse<String> good =
          http.send(
              request.copy().header("Content-Digest", "sha-256=:" + sum + ":").build(),
              BodyHandlers.ofString());
      assertThat(good.statusCode()).as(good.body()).isEqualTo(201);
      String id = json(good.body()).get("file_id").textValue();
      assertThat(download(link(ann, id)).body()).isEqualTo(bytes);

      bytes[5]++;
      assertThat(
              http.send(
                      request.copy().header("Content-Digest", "sha-256=:" + sum + ":").build(),
                      BodyHandlers.ofString())
                  .statusCode())
          .isEqualTo(422);
    }
  }

  /** A later upload's bytes start to arrive before its request is handled. */
  @Test
  void shouldAcceptPipelinedUploads() throws Exception {
    String content =
        new Random(1).ints(1_000_000, 'a', 'z').mapToObj(Character::toString).collect(joining());
    byte[] digest =
        MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.US_ASCII));
    String head =
        "Host: kodama\r\nAuthorization: Bearer %s\r\nContent-Digest: sha-256=:%s:\r\n"
            .formatted(ann.token(), Base64.getEncoder().encodeToString(digest));
    String upload =
        "POST /api/v1/rooms/%s/files?name=a HTTP/1.1\r\n%sContent-Length: %d\r\n\r\n%s"
            .formatted(room, head, content.length(), content);
    String last = "GET /api/v1/nothing HTTP/1.1\r\nHost: kodama\r\nConnection: close\r\n\r\n";

    try (RawRequest request = RawRequest.to(api.client.base(), upload.repeat(3) + last)) {
      assertThat(request.readAll().split("HTTP/1.1 ", -1))
          .extracting(answer -> answer.isEmpty() ? "" : answer.substring(0, 3))
          .containsExactly("", "201", "201", "201", "404");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "page.html, <html><script>alert(1)</script></html>, attachment",
    "photo.png, <svg xmlns='http://www.w3.org/2000/svg'><script/></svg>, attachment",
    "photo.jpg, GIF89a, inline",
    "notes.txt, just words, inline"
  })
  void shouldNotServeActiveContentInline(String name, String content, String disposition)
      throws Exception {
    String id = upload(name, content).get("file_id").textValue();

    HttpResponse<byte[]> shown = download(link(ann, id));

    assertThat(shown.headers().firstValue("Content-Disposition"))
        .hasValueSatisfying(value -> assertThat(value).startsWith(disposition));
    assertThat(shown.headers().firstValue("Content-Security-Policy"))
        .hasValueSatisfying(policy -> assertThat(policy).contains("default-src 'none'", "sandbox"));
  }

  @Test
  void shouldDeclareCharsetOfTextFile() throws Exception {
    String id = upload("メモ.txt", "こんにちは").get("file_id").textValue();

    assertThat(download(link(ann, id)).headers().firstValue("Content-Type"))
        .contains("text/plain;charset=utf-8");
  }

  @Test
  void shouldRestrictFileToItsRoomAndMessage() throws Exception {
    ApiUser eve = api.createUser();
    String id = upload("secret.txt", "text").get("file_id").textValue();
    String other = upload("other.txt", "text").get("file_id").textValue();
    RoomId otherRoom = api.createDirectRoom(ann, eve);

    assertThat(send(eve, "x", "x").status()).isEqualTo(404);
    for (ApiUser stranger : List.of(bob, eve)) {
      TestResponse taken =
          stranger.post(
              "/rooms/" + (stranger.equals(bob) ? room : otherRoom) + "/messages",
              Map.of("client_id", UUID.randomUUID(), "file_ids", List.of(id)));
      assertThat(taken.status()).as(taken.body()).isEqualTo(422);
    }
    assertThat(bob.delete("/files/" + id).status()).isEqualTo(404);

    JsonNode message = message(ann, Map.of("content", "look", "file_ids", List.of(id)));
    String link = link(bob, id);

    assertThat(message.get("message_type").textValue()).isEqualTo("text");
    assertThat(bob.delete("/files/" + id).status()).isEqualTo(403);
    assertThat(ann.delete("/files/" + id).status()).isEqualTo(409);
    assertThat(ann.delete("/files/" + other).status()).isEqualTo(204);
    assertThat(eve.get("/files/" + id).status()).isEqualTo(404);
    assertThat(
            ann.post(
                    "/rooms/" + room + "/messages",
                    Map.of("client_id", UUID.randomUUID(), "file_ids", List.of(id)))
                .status())
        .as("attached to another message")
        .isEqualTo(422);
    assertThat(download(link).statusCode()).isEqualTo(200);

    assertThat(ann.delete("/rooms/" + room + "/messages/" + message.get("seq")).status())
        .isEqualTo(204);
    assertThat(download(link).statusCode()).isEqualTo(404);
    assertThat(bob.get("/rooms/" + room + "/files").json().get("files")).isEmpty();
  }

  @Test
  void shouldRejectForgedLinks() throws Exception {
    String id = upload("a.txt", "text").get("file_id").textValue();
    String link = link(ann, id);

    assertThat(download(link.replace(ann.id().toString(), bob.id().toString())).statusCode())
        .isEqualTo(403);
    assertThat(download(link.substring(0, link.length() - 1)).statusCode()).isEqualTo(403);
    assertThat(download(link.replaceFirst("\\?.*", "")).statusCode()).isEqualTo(401);
  }

  @Test
  void shouldAcceptEmptyFileAndSanitizeName() throws IOException {
    JsonNode file = upload("../..\\etc/.\u202egpj.exe", "");

    assertThat(file.get("size").intValue()).isZero();
    assertThat(file.get("name").textValue()).isEqualTo(".gpj.exe");
    assertThat(api.blobStore.find(FileId.parse(file.get("file_id").textValue()).orElseThrow()))
        .isPresent();
  }

  @Test
  void shouldDiscardTruncatedUpload() throws Exception {
    byte[] half = new byte[100_000];
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create(api.client.base() + Api.BASE + "/rooms/" + room + "/files?name=cut"))
            .header("Authorization", "Bearer " + ann.token())
            .POST(
                BodyPublishers.fromPublisher(
                    BodyPublishers.ofInputStream(() -> failingAfter(half)), 200_000))
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      http.sendAsync(request, BodyHandlers.ofString()).exceptionally(cut -> null).join();
    }
    assertThat(bob.get("/rooms/" + room + "/files").json().get("files")).isEmpty();
  }

  /** Returns a stream that fails after the bytes, like a phone that loses its network. */
  private static InputStream failingAfter(byte[] bytes) {
    return new SequenceInputStream(
        new ByteArrayInputStream(bytes),
        new InputStream() {
          @Override
          public int read() throws IOException {
            throw new IOException("the network is gone");
          }

          @Override
          public int read(byte[] target, int offset, int length) throws IOException {
            return read();
          }
        });
  }
}
