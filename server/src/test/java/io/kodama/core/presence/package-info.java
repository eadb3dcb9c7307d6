@NullMarked
package io.kodama.core.presence;

import org.jspecify.annotations.NullMarked;
