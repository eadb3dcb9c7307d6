/** What LINE lets people take along. */
@NullMarked
package io.kodama.feature.importexport.imports.line;

import org.jspecify.annotations.NullMarked;
