/** Custom emoji. */
@NullMarked
package io.kodama.feature.emoji;

import org.jspecify.annotations.NullMarked;
