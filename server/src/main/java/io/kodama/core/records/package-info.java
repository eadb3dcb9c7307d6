/** The complete record of a message, for legal holds, reports and exports. */
@NullMarked
package io.kodama.core.records;

import org.jspecify.annotations.NullMarked;
