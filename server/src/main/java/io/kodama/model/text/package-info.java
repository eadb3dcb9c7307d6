/** The word boundaries that search and blocked words share. */
@NullMarked
package io.kodama.model.text;

import org.jspecify.annotations.NullMarked;
