/**
 * Full-text search. {@link io.kodama.feature.search.SearchIndexer} keeps the index in sync with the
 * store, and {@link io.kodama.feature.search.SearchService} runs queries with the user's current
 * permissions.
 */
@NullMarked
package io.kodama.feature.search;

import org.jspecify.annotations.NullMarked;
