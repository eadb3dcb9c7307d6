package io.kodama.core.rest;

import io.kodama.core.rest.Answer.FilePart;
import io.kodama.model.UserId;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends responses that last as long as the client takes to read them: archives, and files relayed
 * from remote storage. If one cannot be completed, the connection is closed, so that the client
 * does not mistake a part for the whole. Blocks the calling virtual thread. The methods throw only
 * while nothing has been sent.
 */
final class LongResponses {

  private static final Logger LOG = LoggerFactory.getLogger(LongResponses.class);
  private static final Duration RETRY = Duration.ofSeconds(30);

  private static final int MAX_USER_ARCHIVES = 8;
  private static final int MAX_ADMIN_ARCHIVES = 4;
  private static final int MAX_ARCHIVES_PER_USER = 2;
  private static final int MAX_DOWNLOADS_PER_USER = 100;

  private final Semaphore userArchives = new Semaphore(MAX_USER_ARCHIVES);
  private final Semaphore adminArchives = new Semaphore(MAX_ADMIN_ARCHIVES);
  private final UserLimit archivesPerUser = new UserLimit(MAX_ARCHIVES_PER_USER, "exports");
  private final UserLimit downloadsPerUser = new UserLimit(MAX_DOWNLOADS_PER_USER, "downloads");
  private final Forwarder forwarder = new Forwarder();

  /**
   * @param user null for an administrative export, which has a separate pool
   */
  void sendArchive(Exchange exchange, Answer answer, Answer.Stream stream, @Nullable UserId user) {
    Semaphore pool = user == null ? adminArchives : userArchives;
    try (var _ = archivesPerUser.acquire(user)) {
      if (!pool.tryAcquire()) {
        throw Problem.busy("too many archives are being sent", RETRY);
      }
      try {
        if (!exchange.request().method().equals(HttpMethod.HEAD)) {
          stream.writing().prepare();
        }
        write(exchange, answer, stream);
      } finally {
        pool.release();
      }
    }
  }

  private static void write(Exchange exchange, Answer answer, Answer.Stream stream) {
    try {
      try (ResponseStream out = exchange.begin(answer, stream.contentType(), -1)) {
        if (!exchange.request().method().equals(HttpMethod.HEAD)) {
          stream.writing().to(out);
        }
      }
      end(exchange);
    } catch (IOException | RuntimeException | Error e) {
      abort(exchange, e);
    }
  }

  void sendRemoteFile(Exchange exchange, Answer answer, FilePart part) {
    try (var _ = downloadsPerUser.acquire(part.reader())) {
      forwarder.forward(part, () -> exchange.begin(answer, part.contentType(), part.length()));
      end(exchange);
    } catch (Problem refused) {
      throw refused;
    } catch (IOException | RuntimeException | Error e) {
      abort(exchange, e);
    }
  }

  private static void end(Exchange exchange) {
    exchange.context().runOnContext(run -> exchange.request().response().end());
  }

  private static void abort(Exchange exchange, Throwable cause) {
    (cause instanceof IOException ? LOG.atInfo() : LOG.atError())
        .addKeyValue("route", exchange.endpoint().path())
        .setCause(cause)
        .log("a download was aborted");
    exchange.context().runOnContext(run -> exchange.request().connection().close());
  }
}
