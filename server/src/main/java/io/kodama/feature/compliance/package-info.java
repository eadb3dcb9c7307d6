/** Message retention, legal holds and the export of one user's data. */
@NullMarked
package io.kodama.feature.compliance;

import org.jspecify.annotations.NullMarked;
