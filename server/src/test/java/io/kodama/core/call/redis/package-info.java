@NullMarked
package io.kodama.core.call.redis;

import org.jspecify.annotations.NullMarked;
