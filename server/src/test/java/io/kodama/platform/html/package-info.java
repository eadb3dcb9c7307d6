@NullMarked
package io.kodama.platform.html;

import org.jspecify.annotations.NullMarked;
