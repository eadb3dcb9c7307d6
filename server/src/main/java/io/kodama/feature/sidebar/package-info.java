/** Each user's favorite rooms and sidebar sections. */
@NullMarked
package io.kodama.feature.sidebar;

import org.jspecify.annotations.NullMarked;
