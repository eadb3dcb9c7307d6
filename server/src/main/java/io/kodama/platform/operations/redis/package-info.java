/** Adapter: samples of all processes of a cluster. */
@NullMarked
package io.kodama.platform.operations.redis;

import org.jspecify.annotations.NullMarked;
