/** Finds the lines, URLs and word boundaries of a text. */
@NullMarked
package io.kodama.model.text;

import org.jspecify.annotations.NullMarked;
