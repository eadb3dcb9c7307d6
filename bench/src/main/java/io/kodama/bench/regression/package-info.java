/** Regression check: compares the working tree's server with the server of a baseline commit. */
@NullMarked
package io.kodama.bench.regression;

import org.jspecify.annotations.NullMarked;
