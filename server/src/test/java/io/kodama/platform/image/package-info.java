@NullMarked
package io.kodama.platform.image;

import org.jspecify.annotations.NullMarked;
