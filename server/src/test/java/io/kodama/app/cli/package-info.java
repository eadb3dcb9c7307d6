/** Tests of the command line. */
@NullMarked
package io.kodama.app.cli;

import org.jspecify.annotations.NullMarked;
