@NullMarked
package io.kodama.bench.sweep;

import org.jspecify.annotations.NullMarked;
