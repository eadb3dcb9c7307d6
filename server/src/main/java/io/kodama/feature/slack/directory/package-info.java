/** The methods for the workspace, its users and its conversations. */
@NullMarked
package io.kodama.feature.slack.directory;

import org.jspecify.annotations.NullMarked;
