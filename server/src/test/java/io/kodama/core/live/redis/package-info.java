@NullMarked
package io.kodama.core.live.redis;

import org.jspecify.annotations.NullMarked;
