@NullMarked
package io.kodama.core.permissions;

import org.jspecify.annotations.NullMarked;
