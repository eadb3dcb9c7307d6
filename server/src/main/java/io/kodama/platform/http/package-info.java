/**
 * The HTTP server on a process's single port ({@link io.kodama.platform.http.HttpFrontend}). It
 * handles TLS, health checks, metrics and the web app, and delegates WebSockets and the API to the
 * given handlers. It also rate-limits connections and restricts access to metrics.
 */
@NullMarked
package io.kodama.platform.http;

import org.jspecify.annotations.NullMarked;
