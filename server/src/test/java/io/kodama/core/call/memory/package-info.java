@NullMarked
package io.kodama.core.call.memory;

import org.jspecify.annotations.NullMarked;
