/** Tests of the complete server, in this JVM and as separate processes. */
@NullMarked
package io.kodama.app;

import org.jspecify.annotations.NullMarked;
