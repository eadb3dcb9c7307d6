@NullMarked
package io.kodama.feature.permissions;

import org.jspecify.annotations.NullMarked;
