/** Tests of the demo. */
@NullMarked
package io.kodama.app.demo;

import org.jspecify.annotations.NullMarked;
