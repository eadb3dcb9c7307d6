/** User groups, their members and their rooms. */
@NullMarked
package io.kodama.feature.groups;

import org.jspecify.annotations.NullMarked;
