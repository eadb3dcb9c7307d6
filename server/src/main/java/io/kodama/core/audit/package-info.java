/** The audit log. */
@NullMarked
package io.kodama.core.audit;

import org.jspecify.annotations.NullMarked;
