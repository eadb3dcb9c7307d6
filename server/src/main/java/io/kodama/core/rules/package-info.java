/** The policy for room actions, and the cache of the facts that it needs on the message path. */
@NullMarked
package io.kodama.core.rules;

import org.jspecify.annotations.NullMarked;
