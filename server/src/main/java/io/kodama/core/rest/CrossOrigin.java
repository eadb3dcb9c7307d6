package io.kodama.core.rest;

import io.kodama.platform.config.Origins;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;

/**
 * Implements CORS as defined by the Fetch standard, so that web pages that embed chat can call the
 * API. Responses to a disallowed origin have no CORS headers, so the browser blocks them.
 * Credentialed requests are never allowed, because the page sends its token in a header. Runs on
 * the event loop.
 */
final class CrossOrigin {

  private static final String HEADERS =
      "Authorization, Content-Type, Tus-Resumable, Upload-Length, Upload-Metadata, Upload-Offset,"
          + " X-HTTP-Method-Override, MCP-Protocol-Version, Mcp-Method, Mcp-Name, Mcp-Session-Id,"
          + " Last-Event-ID";
  private static final String EXPOSED =
      "Retry-After, WWW-Authenticate, Allow, Location, Upload-Expires, Upload-Length,"
          + " Upload-Metadata, Upload-Offset, Tus-Extension, Tus-Resumable, Tus-Version,"
          + " Kodama-File-Id";

  /** How long a browser may cache a preflight response. No browser caches it longer than a day. */
  private static final Duration KEPT = Duration.ofDays(1);

  private final Origins origins;

  CrossOrigin(Origins origins) {
    this.origins = origins;
  }

  /** Rejects a request from an origin that is not allowed, as the MCP transport requires. */
  void requireAllowed(RoutingContext routing) {
    HttpServerRequest request = routing.request();
    if (origins.allow(request.getHeader("Origin"), request.getHeader("Host"))) {
      routing.next();
    } else {
      Problem refusal =
          Problem.notAllowed("this Origin is not allowed: add it to http.allowed-origins");
      EncodedAnswer.write(request, refusal.answer());
    }
  }

  /** Adds the CORS headers to every response and handles preflight requests. */
  void handle(RoutingContext routing) {
    HttpServerRequest request = routing.request();
    HttpServerResponse response = request.response();
    String origin = request.getHeader("Origin");
    if (!origins.all()) {
      response.putHeader("Vary", "Origin");
    }
    if (origin == null || !origins.allow(origin, request.getHeader("Host"))) {
      routing.next();
      return;
    }
    response.putHeader("Access-Control-Allow-Origin", origins.all() ? "*" : origin);
    String wanted = request.getHeader("Access-Control-Request-Method");
    if (HttpMethod.OPTIONS.equals(request.method()) && wanted != null) {
      response
          .putHeader("Access-Control-Allow-Methods", "GET, HEAD, POST, PUT, PATCH, DELETE")
          .putHeader("Access-Control-Allow-Headers", HEADERS)
          .putHeader("Access-Control-Max-Age", Long.toString(KEPT.toSeconds()))
          .setStatusCode(204)
          .end();
    } else {
      response.putHeader("Access-Control-Expose-Headers", EXPOSED);
      routing.next();
    }
  }
}
