/**
 * Around the server: brings what people wrote in another chat. Whatever it was, it is read as a
 * {@link io.kodama.imports.Source}, put in order, and stored as messages that have always been
 * there.
 */
@NullMarked
package io.kodama.feature.importexport.imports;

import org.jspecify.annotations.NullMarked;
