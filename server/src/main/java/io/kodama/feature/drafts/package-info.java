/** Unsent messages that a user's devices share. */
@NullMarked
package io.kodama.feature.drafts;

import org.jspecify.annotations.NullMarked;
