/**
 * Messages by what they say: {@link io.kodama.finding.Indexer} follows the store and fills the
 * index, {@link io.kodama.finding.Finder} answers with the rights of the moment.
 */
@NullMarked
package io.kodama.feature.search;

import org.jspecify.annotations.NullMarked;
