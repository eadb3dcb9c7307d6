/**
 * Checks what clients observed against the guarantees. Each {@link
 * io.kodama.verify.check.GuaranteeCheck} is a separate class that reads the events once, in order,
 * and returns a {@link io.kodama.verify.check.Verdict}. This package does not access a server.
 */
@NullMarked
package io.kodama.verify.check;

import org.jspecify.annotations.NullMarked;
