/** Annotations and defaults for the tests of all modules, and the summary of a test run. */
@NullMarked
package io.kodama.testing;

import org.jspecify.annotations.NullMarked;
