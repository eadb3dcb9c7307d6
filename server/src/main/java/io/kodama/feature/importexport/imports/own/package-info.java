/** What another Kodama exported. */
@NullMarked
package io.kodama.feature.importexport.imports.own;

import org.jspecify.annotations.NullMarked;
