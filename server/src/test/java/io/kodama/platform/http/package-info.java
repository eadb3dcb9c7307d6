/** Tests of the HTTP server. */
@NullMarked
package io.kodama.platform.http;

import org.jspecify.annotations.NullMarked;
