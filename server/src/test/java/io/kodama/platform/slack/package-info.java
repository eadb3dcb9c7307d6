@NullMarked
package io.kodama.platform.slack;

import org.jspecify.annotations.NullMarked;
