/**
 * A typed client for the HTTP API. Start with {@link io.kodama.client.http.KodamaApi}. Calls block,
 * so use virtual threads. All types are thread-safe.
 */
@NullMarked
package io.kodama.client.http;

import org.jspecify.annotations.NullMarked;
