/**
 * Low-level WebSocket (RFC 6455) support on a blocking socket. Not intended for applications.
 *
 * <p>Contains the frame encoding, which the client also uses, and {@link
 * io.kodama.client.raw.RawConnection} for tests and fault injection, which sends arbitrary bytes
 * and exposes the responses and the close code.
 */
@NullMarked
package io.kodama.client.raw;

import org.jspecify.annotations.NullMarked;
