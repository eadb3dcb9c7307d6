@NullMarked
package io.kodama.bench.regression;

import org.jspecify.annotations.NullMarked;
