package io.kodama.client.http;

import io.kodama.client.frame.Attachment;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A resumable upload of one file with tus 1.0. Blocks the calling thread; interrupting it cancels
 * the upload.
 */
final class Sending {

  /** Maximum consecutive attempts without progress. */
  private static final int MOST_FAILURES = 7;

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);
  private static final Pattern ADDRESS = Pattern.compile(".*(/rooms/\\d+/uploads/\\d+)");
  private static final String DONE = "Kodama-File-Id";

  private final HttpCalls calls;
  private final String roomId;
  private final String name;
  private final Path file;
  private final LongConsumer onSent;
  private final Duration firstPause;

  /** The offset of the next bytes to send, or -1 if it must be queried from the server. */
  private long offset;

  /** The highest offset that the server has confirmed. */
  private long arrived;

  private int failures;

  /**
   * @param onSent called with the number of bytes sent
   * @param firstPause the delay after the first failure, which doubles with each further one
   */
  Sending(
      HttpCalls calls,
      String roomId,
      String name,
      Path file,
      LongConsumer onSent,
      Duration firstPause) {
    this.calls = calls;
    this.roomId = roomId;
    this.name = name;
    this.file = file;
    this.onSent = onSent;
    this.firstPause = firstPause;
  }

  /**
   * Uploads the file. Returns empty if the server does not support resumable uploads.
   *
   * @throws UncheckedIOException after about a minute without progress
   */
  Optional<Attachment> send() throws IOException {
    long size = Files.size(file);
    String address = null;
    try {
      while (true) {
        try {
          if (address == null) {
            address = begin(size);
            if (address == null) {
              return Optional.empty();
            }
          }
          if (goOn(address, size)) {
            return Optional.of(calls.call("GET", address, null, Attachment.class));
          }
        } catch (ProblemException e) {
          if (e.status() < 500 && e.status() != 408 && e.status() != 409 && e.status() != 429) {
            throw e;
          }
          pause(e, e.retryAfter());
        } catch (UncheckedIOException e) {
          if (e.getCause() instanceof InterruptedIOException) {
            throw e;
          }
          pause(e, null);
        }
      }
    } catch (RuntimeException e) {
      if (address != null) {
        calls.endUpload(address); // otherwise the partial upload uses storage for a day
      }
      throw e;
    }
  }

  /** Sends the bytes that the server is missing. Returns whether the upload is complete. */
  private boolean goOn(String address, long size) {
    if (offset < 0) {
      HttpResponse<String> state =
          calls.tus("HEAD", address, Map.of(), BodyPublishers.noBody(), () -> 0);
      if (isDone(state)) {
        return true;
      }
      offset = offset(state);
      if (offset > arrived) {
        arrived = offset;
        failures = 0;
      }
    }
    long from = offset;
    offset = -1; // unknown until the server reports it
    return isDone(sendFrom(address, from, size));
  }

  private static boolean isDone(HttpResponse<String> response) {
    return response.headers().firstValue(DONE).isPresent();
  }

  private @Nullable String begin(long size) {
    String encoded = Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8));
    try {
      HttpResponse<String> begun =
          calls.tus(
              "POST",
              "/rooms/" + Query.encode(roomId) + "/uploads",
              Map.of(
                  "Upload-Length", Long.toString(size), "Upload-Metadata", "filename " + encoded),
              BodyPublishers.noBody(),
              () -> 0);
      Matcher address = ADDRESS.matcher(begun.headers().firstValue("Location").orElse(""));
      if (!address.matches()) {
        throw new ProblemException(begun.statusCode(), "", "no address for the file", null);
      }
      return address.group(1);
    } catch (ProblemException e) {
      if (e.status() == 404 || e.status() == 405) {
        return null;
      }
      throw e;
    }
  }

  private HttpResponse<String> sendFrom(String address, long from, long size) {
    FileRest rest = new FileRest(file, from, onSent);
    Map<String, String> headers =
        Map.of(
            "Upload-Offset",
            Long.toString(from),
            "Content-Type",
            "application/offset+octet-stream");
    BodyPublisher body =
        size == from
            ? BodyPublishers.noBody()
            : BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(rest::open), size - from);
    return calls.tus("PATCH", address, headers, body, rest::position);
  }

  private static long offset(HttpResponse<String> response) {
    String offset = response.headers().firstValue("Upload-Offset").orElse("");
    if (!offset.matches("\\d{1,18}")) {
      throw new ProblemException(response.statusCode(), "", "no Upload-Offset", null);
    }
    return Long.parseLong(offset);
  }

  private void pause(RuntimeException failure, @Nullable Duration atLeast) {
    if (failures >= MOST_FAILURES) {
      throw failure;
    }
    Duration pause = firstPause.multipliedBy(1L << failures++);
    pause = pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause;
    try {
      Thread.sleep(atLeast != null && atLeast.compareTo(pause) > 0 ? atLeast : pause);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new InterruptedIOException("the file was given up"));
    }
  }
}
