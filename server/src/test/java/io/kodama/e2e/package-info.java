/**
 * End-to-end tests of the wire protocol's guarantees, over real sockets against real processes. The
 * same suite runs against an embedded server and a cluster behind nginx. Additional tests cover the
 * fault tolerance of a cluster.
 */
@NullMarked
package io.kodama.e2e;

import org.jspecify.annotations.NullMarked;
