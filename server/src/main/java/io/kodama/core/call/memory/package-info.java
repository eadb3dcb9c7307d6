/** The call bus of an embedded server. */
@NullMarked
package io.kodama.core.call.memory;

import org.jspecify.annotations.NullMarked;
