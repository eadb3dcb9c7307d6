/** Around the server: writes what people said for other places. */
@NullMarked
package io.kodama.feature.importexport.exports;

import org.jspecify.annotations.NullMarked;
