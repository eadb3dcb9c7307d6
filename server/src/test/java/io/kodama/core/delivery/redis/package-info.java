@NullMarked
package io.kodama.core.delivery.redis;

import org.jspecify.annotations.NullMarked;
