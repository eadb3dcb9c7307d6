@NullMarked
package io.kodama.platform.runtime;

import org.jspecify.annotations.NullMarked;
