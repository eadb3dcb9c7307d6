@NullMarked
package io.kodama.platform.operations;

import org.jspecify.annotations.NullMarked;
