@NullMarked
package io.kodama.core.presence.redis;

import org.jspecify.annotations.NullMarked;
