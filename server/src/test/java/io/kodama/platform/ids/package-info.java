@NullMarked
package io.kodama.platform.ids;

import org.jspecify.annotations.NullMarked;
