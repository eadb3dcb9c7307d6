/**
 * Finding messages. What somebody types becomes a {@link io.kodama.search.SearchQuery} once; an
 * {@link io.kodama.search.SearchIndex} answers which messages may be meant, and {@link
 * io.kodama.search.Phrase} decides with the text that is there now.
 */
@NullMarked
package io.kodama.feature.search.index;

import org.jspecify.annotations.NullMarked;
