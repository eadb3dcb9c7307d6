/** Compares Kodama with other products: one load generator, and a small driver for each product. */
@NullMarked
package io.kodama.bench.peer;

import org.jspecify.annotations.NullMarked;
