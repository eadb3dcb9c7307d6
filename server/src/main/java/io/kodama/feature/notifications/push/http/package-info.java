/**
 * Shared HTTP support for the adapters: a client with time and size limits, the interpretation of
 * status codes, and signed tokens.
 */
@NullMarked
package io.kodama.feature.notifications.push.http;

import org.jspecify.annotations.NullMarked;
