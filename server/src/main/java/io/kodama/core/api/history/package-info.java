/** Pages of message history, cached by room version. */
@NullMarked
package io.kodama.core.api.history;

import org.jspecify.annotations.NullMarked;
