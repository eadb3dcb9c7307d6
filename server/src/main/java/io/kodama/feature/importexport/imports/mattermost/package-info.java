/** What Mattermost's bulk export has, and whatever else writes the same. */
@NullMarked
package io.kodama.feature.importexport.imports.mattermost;

import org.jspecify.annotations.NullMarked;
