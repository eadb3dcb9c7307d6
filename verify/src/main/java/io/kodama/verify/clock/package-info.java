/**
 * A Java agent that skews the wall clock of a running JVM without changing the program. It is
 * packaged as a separate jar and loaded by the server under test, not by this tool.
 */
@NullMarked
package io.kodama.verify.clock;

import org.jspecify.annotations.NullMarked;
