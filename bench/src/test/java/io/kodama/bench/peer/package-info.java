@NullMarked
package io.kodama.bench.peer;

import org.jspecify.annotations.NullMarked;
