/** The spellings of a word that search and keywords treat as equal. */
@NullMarked
package io.kodama.model.spelling;

import org.jspecify.annotations.NullMarked;
