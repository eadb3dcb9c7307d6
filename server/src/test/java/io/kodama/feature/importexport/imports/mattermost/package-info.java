@NullMarked
package io.kodama.feature.importexport.imports.mattermost;

import org.jspecify.annotations.NullMarked;
