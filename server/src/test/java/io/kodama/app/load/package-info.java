/** Counts the work that a large population causes in shared services. */
@NullMarked
package io.kodama.app.load;

import org.jspecify.annotations.NullMarked;
