/** Messages that users save for later. */
@NullMarked
package io.kodama.feature.saved;

import org.jspecify.annotations.NullMarked;
