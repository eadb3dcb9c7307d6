/** Tests of the runtime settings. */
@NullMarked
package io.kodama.core.settings;

import org.jspecify.annotations.NullMarked;
