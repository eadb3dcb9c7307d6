/** Message edit load: clients that send edits and clients that measure their delivery. */
@NullMarked
package io.kodama.bench.change;

import org.jspecify.annotations.NullMarked;
