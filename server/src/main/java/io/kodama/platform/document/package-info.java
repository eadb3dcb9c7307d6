/**
 * Extracts the text of documents for search. {@code DocumentFormat} selects a parser, which runs
 * only in the file worker. The server validates its output in a {@code DocumentText}.
 */
@NullMarked
package io.kodama.platform.document;

import org.jspecify.annotations.NullMarked;
