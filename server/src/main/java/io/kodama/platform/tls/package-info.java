/**
 * The certificate that the port shows: read and checked before anything starts, and read again when
 * it is renewed, while connections go on.
 */
@NullMarked
package io.kodama.platform.tls;

import org.jspecify.annotations.NullMarked;
