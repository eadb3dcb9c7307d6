/** Previews of the web pages that messages link to. */
@NullMarked
package io.kodama.feature.linkpreviews;

import org.jspecify.annotations.NullMarked;
