@NullMarked
package io.kodama.core.call;

import org.jspecify.annotations.NullMarked;
