/**
 * The command line: {@link io.kodama.command.Main} is where the process begins, and each command is
 * a class. Also what a process has besides a server: its log, its signals, its exit status.
 */
@NullMarked
package io.kodama.app.cli;

import org.jspecify.annotations.NullMarked;
