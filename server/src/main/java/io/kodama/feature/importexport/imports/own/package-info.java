/** Reads exports of another Kodama server. */
@NullMarked
package io.kodama.feature.importexport.imports.own;

import org.jspecify.annotations.NullMarked;
