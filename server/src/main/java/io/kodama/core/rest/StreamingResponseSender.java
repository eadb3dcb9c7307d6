package io.kodama.core.rest;

import io.kodama.core.rest.ApiResponse.FileRange;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.db.ReadBudget;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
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

  /** Each response holds one batch of rows while its client reads. */
  private static final int MAX_LISTS =
      Math.clamp(HeapShare.LARGE_LISTS.count(ReadBudget.PAGE_BYTES), 24, 128);

  private static final int MAX_EXPORTS =
      Math.clamp(HeapShare.EXPORTS.count(2L * ReadBudget.PAGE_BYTES), 4, 8);

  private final FairShare userArchives =
      new FairShare("exports", Limits.withoutQueue(MAX_EXPORTS, 2));
  private final FairShare adminArchives = new FairShare("exports", Limits.withoutQueue(4, 4));
  private final FairShare lists =
      new FairShare("requests for large lists", Limits.withoutQueue(MAX_LISTS, MAX_LISTS * 3 / 4));
  private final FairShare downloads = new FairShare("downloads", RequestPools.TRANSFER_LIMITS);

  /** An archive that no user requests is administrative, and has a separate pool. */
  void sendArchive(
      RequestExchange exchange, ApiResponse response, ApiResponse.Stream stream, Caller caller) {
    boolean isOfUser = caller instanceof Caller.Person && !exchange.endpoint().isAdministrative();
    try (var _ = (isOfUser ? userArchives : adminArchives).tryAcquire(owner(exchange, caller))) {
      if (!exchange.request().method().equals(HttpMethod.HEAD)) {
        stream.writer().createExport();
      }
      write(exchange, response, stream);
    }
  }

  void sendJson(
      RequestExchange exchange,
      ApiResponse response,
      ApiResponse.StreamedJson json,
      Caller caller) {
    try (var _ = lists.tryAcquire(owner(exchange, caller))) {
      write(
          exchange,
          response,
          new ApiResponse.Stream(
              json.contentType(), out -> ApiJson.writeTo(out, json.value(), caller)));
    }
  }

  private static Object owner(RequestExchange exchange, Caller caller) {
    return ApiRequest.ownerOf(caller, exchange.address());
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
    Object reader = part.reader() != null ? part.reader() : owner(exchange, Caller.ANONYMOUS);
    try (var _ = exchange.cancelOnClose().call(() -> downloads.acquire(reader))) {
      RemoteFileForwarder.forward(
          part, () -> exchange.beginResponse(response, part.contentType(), part.length()));
      end(exchange);
    } catch (ApiException | OverloadException problem) {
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
