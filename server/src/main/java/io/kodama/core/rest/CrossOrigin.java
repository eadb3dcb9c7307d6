package io.kodama.core.rest;

import io.kodama.platform.config.Origins;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;

/**
 * Lets the pages of applications that embed chat call the API from a browser (CORS, as the Fetch
 * standard has it). A page of an origin that is not allowed gets no such leave, and its browser
 * keeps the answer from it. Credentials are never asked for: tokens travel in a header that the
 * page sets itself. Event loop.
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

  /** How long a browser need not ask again; no browser keeps it longer than a day. */
  private static final Duration KEPT = Duration.ofDays(1);

  private final Origins origins;

  CrossOrigin(Origins origins) {
    this.origins = origins;
  }

  /** Refuses a request from an origin that is not allowed, as the MCP transport requires. */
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

  /** Adds what the answer must say, whatever it will be, and answers a browser's asking first. */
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
