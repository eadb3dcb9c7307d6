@NullMarked
package io.kodama.feature.importexport.imports.line;

import org.jspecify.annotations.NullMarked;
