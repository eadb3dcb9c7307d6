/** Exports rooms and messages for use in other systems. */
@NullMarked
package io.kodama.feature.importexport.exports;

import org.jspecify.annotations.NullMarked;
