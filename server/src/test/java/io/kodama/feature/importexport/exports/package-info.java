@NullMarked
package io.kodama.feature.importexport.exports;

import org.jspecify.annotations.NullMarked;
