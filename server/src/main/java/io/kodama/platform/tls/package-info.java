/**
 * The server's TLS certificate. It is loaded and validated before startup, and reloaded after a
 * renewal without interrupting connections.
 */
@NullMarked
package io.kodama.platform.tls;

import org.jspecify.annotations.NullMarked;
