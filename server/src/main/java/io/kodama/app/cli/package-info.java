/**
 * The command line. {@link io.kodama.app.cli.Main} is the entry point, and each command is a class.
 * Also contains process-level concerns: logging, signals and the exit status.
 */
@NullMarked
package io.kodama.app.cli;

import org.jspecify.annotations.NullMarked;
