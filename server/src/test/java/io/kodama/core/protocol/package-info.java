@NullMarked
package io.kodama.core.protocol;

import org.jspecify.annotations.NullMarked;
