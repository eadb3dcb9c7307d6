/** The Apache Lucene implementation of the search index, stored in a local directory. */
@NullMarked
package io.kodama.feature.search.index.lucene;

import org.jspecify.annotations.NullMarked;
