package io.kodama.verify.workload;

import io.kodama.verify.history.Event;
import io.kodama.verify.workload.MessageApiClient.Response;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Uploads and downloads files, and records both. Thread-safe; blocks with a timeout. */
final class FileApiClient implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final int CHUNKS = 20;

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();
  private final RunContext world;
  private final URI server;
  private final int room;
  private final TestFileGenerator bytes;

  FileApiClient(RunContext world, URI server, int room, TestFileGenerator bytes) {
    this.world = world;
    this.server = server;
    this.room = room;
    this.bytes = bytes;
  }

  /** Delivers a file slowly, like a poor network. */
  private static final class ThrottledStream extends FilterInputStream {
    private final long pauseNanos;
    private final int chunkSize;

    ThrottledStream(byte[] bytes, Duration time) {
      super(new ByteArrayInputStream(bytes));
      this.chunkSize = 1 + bytes.length / CHUNKS;
      this.pauseNanos = time.toNanos() / CHUNKS;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      LockSupport.parkNanos(pauseNanos);
      return super.read(into, from, Math.min(length, chunkSize));
    }
  }

  /**
   * Uploads a file without retrying.
   *
   * @param time how long the upload should take
   * @return null if the server did not confirm the upload
   */
  @Nullable UploadedFile upload(SimulatedUser person, int number, Duration time) {
    byte[] content = bytes.of(number);
    String sum = TestFileGenerator.hex(TestFileGenerator.sha256().digest(content));
    world.journal().write(at -> new Event.Upload(at, person.number(), number, content.length, sum));
    BodyPublisher body =
        time.isZero()
            ? BodyPublishers.ofByteArray(content)
            : BodyPublishers.ofInputStream(() -> new ThrottledStream(content, time));
    String path = "/rooms/" + world.roomId(room) + "/files?name=" + TestFileGenerator.name(number);
    try {
      HttpResponse<byte[]> response =
          execute(request(person, path).POST(body).build(), BodyHandlers.ofByteArray());
      Response answer =
          new Response(response.statusCode(), MessageApiClient.parseBody(response.body()));
      world
          .journal()
          .write(at -> new Event.Uploaded(at, number, answer.isSuccess(), answer.toString()));
      return answer.isSuccess()
          ? new UploadedFile(number, answer.body().path("file_id").asText())
          : null;
    } catch (IOException e) {
      world.journal().write(at -> new Event.Uploaded(at, number, false, "lost"));
      return null;
    }
  }

  /** Deletes a file that is not attached to a message. */
  Response delete(SimulatedUser person, UploadedFile file) throws IOException {
    HttpResponse<byte[]> response =
        execute(
            request(person, "/files/" + file.id()).DELETE().build(), BodyHandlers.ofByteArray());
    return new Response(response.statusCode(), MessageApiClient.parseBody(response.body()));
  }

  /**
   * Downloads a file without retrying.
   *
   * @param shown whether the user had seen a message with this file in a page
   * @return the HTTP status, or 0 if no complete response arrived
   */
  int download(SimulatedUser person, UploadedFile file, boolean shown) {
    long requestedAt = world.journal().now();
    int status = 0;
    String sum = "";
    try {
      HttpResponse<String> response =
          execute(
              request(person, "/files/" + file.id()).GET().build(),
              head ->
                  HttpResponse.BodySubscribers.mapping(
                      HttpResponse.BodySubscribers.ofByteArray(),
                      all -> TestFileGenerator.hex(TestFileGenerator.sha256().digest(all))));
      status = response.statusCode();
      sum = status == 200 ? response.body() : "";
    } catch (IOException e) {
      // recorded as status 0
    }
    int finalStatus = status;
    String checksum = sum;
    world
        .journal()
        .write(
            at ->
                new Event.Download(
                    at,
                    person.number(),
                    room,
                    file.number(),
                    requestedAt,
                    shown,
                    finalStatus,
                    checksum));
    return status;
  }

  private HttpRequest.Builder request(SimulatedUser person, String path) {
    return HttpRequest.newBuilder(server.resolve("/api/v1" + path))
        .header("Authorization", "Bearer " + person.token());
  }

  private <T> HttpResponse<T> execute(HttpRequest request, HttpResponse.BodyHandler<T> handler)
      throws IOException {
    CompletableFuture<HttpResponse<T>> answer = http.sendAsync(request, handler);
    try {
      return answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      answer.cancel(true);
      throw new IOException("no response", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
