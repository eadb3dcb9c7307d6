/**
 * The one port of a process ({@link io.kodama.http.HttpFront}): TLS, health, metrics and the web
 * chat are answered here, WebSockets and the API by the handlers that it is given. Also who may
 * connect how often, and who may read the metrics.
 */
@NullMarked
package io.kodama.platform.http;

import org.jspecify.annotations.NullMarked;
