/**
 * An in-memory server that implements the protocol over real sockets and injects the faults that a
 * test configures.
 */
@NullMarked
package io.kodama.client.fake;

import org.jspecify.annotations.NullMarked;
