/**
 * The recorded observations: {@link io.kodama.verify.history.Event}s in an append-only log with one
 * JSON line each, and the server's final history. All checks are based on these two inputs.
 */
@NullMarked
package io.kodama.verify.history;

import org.jspecify.annotations.NullMarked;
