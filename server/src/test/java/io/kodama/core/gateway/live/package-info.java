@NullMarked
package io.kodama.core.gateway.live;

import org.jspecify.annotations.NullMarked;
