/**
 * Full-text search. {@link io.kodama.finding.Indexer} keeps the index in sync with the store, and
 * {@link io.kodama.finding.Finder} runs queries with the user's current permissions.
 */
@NullMarked
package io.kodama.feature.search;

import org.jspecify.annotations.NullMarked;
