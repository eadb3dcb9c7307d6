@NullMarked
package io.kodama.core.live;

import org.jspecify.annotations.NullMarked;
