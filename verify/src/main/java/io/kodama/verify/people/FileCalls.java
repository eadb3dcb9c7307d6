package io.kodama.verify.people;

import io.kodama.verify.history.Event;
import io.kodama.verify.people.ChangeCalls.Answer;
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
final class FileCalls implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofSeconds(40);
  private static final int PIECES = 20;

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();
  private final World world;
  private final URI server;
  private final int room;
  private final FileBytes bytes;

  FileCalls(World world, URI server, int room, FileBytes bytes) {
    this.world = world;
    this.server = server;
    this.room = room;
    this.bytes = bytes;
  }

  /** Delivers a file slowly, like a poor network. */
  private static final class Slow extends FilterInputStream {
    private final long pauseNanos;
    private final int piece;

    Slow(byte[] bytes, Duration time) {
      super(new ByteArrayInputStream(bytes));
      this.piece = 1 + bytes.length / PIECES;
      this.pauseNanos = time.toNanos() / PIECES;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      LockSupport.parkNanos(pauseNanos);
      return super.read(into, from, Math.min(length, piece));
    }
  }

  /**
   * Uploads a file without retrying.
   *
   * @param time how long the upload should take
   * @return null if the server did not confirm the upload
   */
  @Nullable Parcel send(Person person, int number, Duration time) {
    byte[] content = bytes.of(number);
    String sum = FileBytes.hex(FileBytes.sha256().digest(content));
    world.journal().write(at -> new Event.Upload(at, person.number(), number, content.length, sum));
    BodyPublisher body =
        time.isZero()
            ? BodyPublishers.ofByteArray(content)
            : BodyPublishers.ofInputStream(() -> new Slow(content, time));
    String path = "/rooms/" + world.roomId(room) + "/files?name=" + FileBytes.name(number);
    try {
      HttpResponse<byte[]> response =
          answer(request(person, path).POST(body).build(), BodyHandlers.ofByteArray());
      Answer answer = new Answer(response.statusCode(), ChangeCalls.read(response.body()));
      world.journal().write(at -> new Event.Uploaded(at, number, answer.good(), answer.toString()));
      return answer.good() ? new Parcel(number, answer.body().path("file_id").asText()) : null;
    } catch (IOException e) {
      world.journal().write(at -> new Event.Uploaded(at, number, false, "lost"));
      return null;
    }
  }

  /** Deletes a file that is not attached to a message. */
  Answer takeBack(Person person, Parcel parcel) throws IOException {
    HttpResponse<byte[]> response =
        answer(
            request(person, "/files/" + parcel.id()).DELETE().build(), BodyHandlers.ofByteArray());
    return new Answer(response.statusCode(), ChangeCalls.read(response.body()));
  }

  /**
   * Downloads a file without retrying.
   *
   * @param shown whether the user had seen a message with this file in a page
   * @return the HTTP status, or 0 if no complete response arrived
   */
  int open(Person person, Parcel parcel, boolean shown) {
    long asked = world.journal().now();
    int status = 0;
    String sum = "";
    try {
      HttpResponse<String> response =
          answer(
              request(person, "/files/" + parcel.id()).GET().build(),
              head ->
                  HttpResponse.BodySubscribers.mapping(
                      HttpResponse.BodySubscribers.ofByteArray(),
                      all -> FileBytes.hex(FileBytes.sha256().digest(all))));
      status = response.statusCode();
      sum = status == 200 ? response.body() : "";
    } catch (IOException e) {
      // recorded as status 0
    }
    int answered = status;
    String came = sum;
    world
        .journal()
        .write(
            at ->
                new Event.Opened(
                    at, person.number(), room, parcel.number(), asked, shown, answered, came));
    return status;
  }

  private HttpRequest.Builder request(Person person, String path) {
    return HttpRequest.newBuilder(server.resolve("/api/v1" + path))
        .header("Authorization", "Bearer " + person.token());
  }

  private <T> HttpResponse<T> answer(HttpRequest request, HttpResponse.BodyHandler<T> handler)
      throws IOException {
    CompletableFuture<HttpResponse<T>> answer = http.sendAsync(request, handler);
    try {
      return answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      answer.cancel(true);
      throw new IOException("no answer", e);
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
