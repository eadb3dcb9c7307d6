@NullMarked
package io.kodama.core.delivery;

import org.jspecify.annotations.NullMarked;
