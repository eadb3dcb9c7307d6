/**
 * Message search. User input is parsed once into a {@link io.kodama.search.SearchQuery}. A {@link
 * io.kodama.search.SearchIndex} returns candidate messages, and {@link io.kodama.search.Phrase}
 * verifies them against their current text.
 */
@NullMarked
package io.kodama.feature.search.index;

import org.jspecify.annotations.NullMarked;
