/** End-to-end tests of the verification tool. */
@NullMarked
package io.kodama.verify;

import org.jspecify.annotations.NullMarked;
