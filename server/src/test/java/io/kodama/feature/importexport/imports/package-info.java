@NullMarked
package io.kodama.feature.importexport.imports;

import org.jspecify.annotations.NullMarked;
