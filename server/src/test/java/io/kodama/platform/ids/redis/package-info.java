@NullMarked
package io.kodama.platform.ids.redis;

import org.jspecify.annotations.NullMarked;
