/**
 * Validates the files in {@code deploy/} against the tools that read them and against each other.
 */
@NullMarked
package io.kodama.deploy;

import org.jspecify.annotations.NullMarked;
