/** Tests of the disaster recovery drill. */
@NullMarked
package io.kodama.verify.drill;

import org.jspecify.annotations.NullMarked;
