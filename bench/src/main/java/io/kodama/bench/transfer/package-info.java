/** Concurrent file upload and download load. */
@NullMarked
package io.kodama.bench.transfer;

import org.jspecify.annotations.NullMarked;
