@NullMarked
package io.kodama.platform.ratelimit.redis;

import org.jspecify.annotations.NullMarked;
