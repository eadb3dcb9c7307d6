@NullMarked
package io.kodama.bench.workday;

import org.jspecify.annotations.NullMarked;
