@NullMarked
package io.kodama.platform.operations.redis;

import org.jspecify.annotations.NullMarked;
