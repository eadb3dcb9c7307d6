@NullMarked
package io.kodama.programs;

import org.jspecify.annotations.NullMarked;
