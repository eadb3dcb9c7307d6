/**
 * The wire protocol: WebSocket frames in both directions, the JSON form of a message, and the fixed
 * sets of error codes and close codes. Only parsing and encoding; stateless and thread-safe.
 */
@NullMarked
package io.kodama.core.protocol;

import org.jspecify.annotations.NullMarked;
