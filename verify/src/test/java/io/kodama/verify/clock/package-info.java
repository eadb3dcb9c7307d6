/** Tests of the clock agent in a separate JVM. */
@NullMarked
package io.kodama.verify.clock;

import org.jspecify.annotations.NullMarked;
