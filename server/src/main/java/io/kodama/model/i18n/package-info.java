/** The keys of the texts that the server translates. */
@NullMarked
package io.kodama.model.i18n;

import org.jspecify.annotations.NullMarked;
