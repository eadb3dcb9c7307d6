/**
 * Parses untrusted files in a child process, so that a file that exhausts time or memory cannot
 * harm the server. Features use {@link io.kodama.platform.fileworker.FileWorker}. The parsers are
 * in {@code platform.image} and {@code platform.document}.
 */
@NullMarked
package io.kodama.platform.fileworker;

import org.jspecify.annotations.NullMarked;
