/** Reads Mattermost bulk exports and compatible files from other tools. */
@NullMarked
package io.kodama.feature.importexport.imports.mattermost;

import org.jspecify.annotations.NullMarked;
