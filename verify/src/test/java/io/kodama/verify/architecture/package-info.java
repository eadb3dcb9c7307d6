/** Architecture rules for the verification tool. */
@NullMarked
package io.kodama.verify.architecture;

import org.jspecify.annotations.NullMarked;
