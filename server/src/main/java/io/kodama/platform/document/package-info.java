/**
 * Extracts the text of documents for search. {@link io.kodama.platform.document.DocumentFormat}
 * selects a parser, which runs only in the process of {@code platform.fileworker}. The server
 * collects and validates its output in a {@link io.kodama.platform.document.DocumentText}.
 */
@NullMarked
package io.kodama.platform.document;

import org.jspecify.annotations.NullMarked;
