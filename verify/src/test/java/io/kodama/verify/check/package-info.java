/** Tests of the checker against histories with and without violations. */
@NullMarked
package io.kodama.verify.check;

import org.jspecify.annotations.NullMarked;
