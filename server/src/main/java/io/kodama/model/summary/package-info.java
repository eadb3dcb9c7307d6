/** Messages as one line of plain text, for notifications and emails. */
@NullMarked
package io.kodama.model.summary;

import org.jspecify.annotations.NullMarked;
