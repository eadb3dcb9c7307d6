@NullMarked
package io.kodama.platform.redis;

import org.jspecify.annotations.NullMarked;
