@NullMarked
package io.kodama.platform.ratelimit.memory;

import org.jspecify.annotations.NullMarked;
