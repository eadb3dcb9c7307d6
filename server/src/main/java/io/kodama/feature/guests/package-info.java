/** Expiry of guest accounts. */
@NullMarked
package io.kodama.feature.guests;

import org.jspecify.annotations.NullMarked;
