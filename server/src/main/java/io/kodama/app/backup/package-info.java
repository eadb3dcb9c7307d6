/** Everything that one process with everything inside has, in one file. */
@NullMarked
package io.kodama.app.backup;

import org.jspecify.annotations.NullMarked;
