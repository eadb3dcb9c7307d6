/** Reads LINE chat history exports. */
@NullMarked
package io.kodama.feature.importexport.imports.line;

import org.jspecify.annotations.NullMarked;
