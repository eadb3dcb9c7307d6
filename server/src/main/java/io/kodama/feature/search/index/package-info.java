/**
 * Message search. User input is parsed once into a {@link
 * io.kodama.feature.search.index.SearchQuery}. A {@link io.kodama.feature.search.index.SearchIndex}
 * returns candidate messages, and {@link io.kodama.feature.search.index.Phrase} verifies them
 * against their current text.
 */
@NullMarked
package io.kodama.feature.search.index;

import org.jspecify.annotations.NullMarked;
