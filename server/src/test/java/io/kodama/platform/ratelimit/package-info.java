@NullMarked
package io.kodama.platform.ratelimit;

import org.jspecify.annotations.NullMarked;
