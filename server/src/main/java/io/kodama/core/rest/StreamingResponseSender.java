package io.kodama.core.rest;

import io.kodama.core.rest.ApiResponse.FileRange;
import io.kodama.model.UserId;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends responses that last as long as the client takes to read them: archives, large lists, and
 * files relayed from remote storage. If one cannot be completed, the connection is closed, so that
 * the client does not mistake a part for the whole. Blocks the calling request thread. The methods
 * throw only while nothing has been sent.
 */
final class StreamingResponseSender {

  private static final Logger LOG = LoggerFactory.getLogger(StreamingResponseSender.class);
  private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

  private static final int MAX_USER_ARCHIVES = 8;
  private static final int MAX_ADMIN_ARCHIVES = 4;
  private static final int MAX_ARCHIVES_PER_USER = 2;
  private static final int MAX_DOWNLOADS_PER_USER = 100;
  private static final int MAX_LISTS = 32;

  private final Semaphore userArchives = new Semaphore(MAX_USER_ARCHIVES);
  private final Semaphore adminArchives = new Semaphore(MAX_ADMIN_ARCHIVES);
  private final UserConcurrencyLimit archivesPerUser =
      new UserConcurrencyLimit(MAX_ARCHIVES_PER_USER, "exports");
  private final UserConcurrencyLimit downloadsPerUser =
      new UserConcurrencyLimit(MAX_DOWNLOADS_PER_USER, "downloads");
  private final Semaphore lists = new Semaphore(MAX_LISTS);
  private final UserConcurrencyLimit listsPerUser =
      new UserConcurrencyLimit(MAX_LISTS * 3 / 4, "requests for large lists");
  private final RemoteFileForwarder forwarder = new RemoteFileForwarder();

  /**
   * @param user null for an administrative export, which has a separate pool
   */
  void sendArchive(
      RequestExchange exchange,
      ApiResponse response,
      ApiResponse.Stream stream,
      @Nullable UserId user) {
    Semaphore pool = user == null ? adminArchives : userArchives;
    try (var _ = archivesPerUser.acquire(user)) {
      if (!pool.tryAcquire()) {
        throw ApiException.busy(
            "Too many exports are being downloaded. Try again later.", RETRY_AFTER);
      }
      try {
        if (!exchange.request().method().equals(HttpMethod.HEAD)) {
          stream.writer().createExport();
        }
        write(exchange, response, stream);
      } finally {
        pool.release();
      }
    }
  }

  void sendJson(
      RequestExchange exchange,
      ApiResponse response,
      ApiResponse.StreamedJson json,
      Caller caller,
      @Nullable UserId user) {
    try (var _ = listsPerUser.acquire(user)) {
      if (!lists.tryAcquire()) {
        throw ApiException.busy(
            "Too many large lists are being downloaded. Try again later.", RETRY_AFTER);
      }
      try {
        write(
            exchange,
            response,
            new ApiResponse.Stream(
                json.contentType(), out -> ApiJson.writeTo(out, json.value(), caller)));
      } finally {
        lists.release();
      }
    }
  }

  private static void write(
      RequestExchange exchange, ApiResponse response, ApiResponse.Stream stream) {
    try {
      try (ResponseStream out = exchange.beginResponse(response, stream.contentType(), -1)) {
        if (!exchange.request().method().equals(HttpMethod.HEAD)) {
          stream.writer().writeTo(out);
        }
      }
      end(exchange);
    } catch (IOException | RuntimeException | Error e) {
      abort(exchange, e);
    }
  }

  void sendRemoteFile(RequestExchange exchange, ApiResponse response, FileRange part) {
    try (var _ = downloadsPerUser.acquire(part.reader())) {
      forwarder.forward(
          part, () -> exchange.beginResponse(response, part.contentType(), part.length()));
      end(exchange);
    } catch (ApiException problem) {
      throw problem;
    } catch (IOException | RuntimeException | Error e) {
      abort(exchange, e);
    }
  }

  private static void end(RequestExchange exchange) {
    exchange.context().runOnContext(run -> exchange.request().response().end());
  }

  private static void abort(RequestExchange exchange, Throwable cause) {
    (cause instanceof IOException ? LOG.atInfo() : LOG.atError())
        .addKeyValue("route", exchange.endpoint().path())
        .setCause(cause)
        .log("A download was aborted");
    exchange.context().runOnContext(run -> exchange.request().connection().close());
  }
}
