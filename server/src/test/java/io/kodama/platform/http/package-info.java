/** Tests of the port of a process. */
@NullMarked
package io.kodama.platform.http;

import org.jspecify.annotations.NullMarked;
