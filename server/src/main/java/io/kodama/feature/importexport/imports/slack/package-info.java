/** Reads Slack exports. */
@NullMarked
package io.kodama.feature.importexport.imports.slack;

import org.jspecify.annotations.NullMarked;
