@NullMarked
package io.kodama.core.delivery.memory;

import org.jspecify.annotations.NullMarked;
