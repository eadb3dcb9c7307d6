/** The index on Apache Lucene, in a folder of this server. */
@NullMarked
package io.kodama.feature.search.index.lucene;

import org.jspecify.annotations.NullMarked;
