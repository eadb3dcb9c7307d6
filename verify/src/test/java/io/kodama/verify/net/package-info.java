/** Tests of network fault injection. */
@NullMarked
package io.kodama.verify.net;

import org.jspecify.annotations.NullMarked;
