/** Imports from Slack, Mattermost, LINE and Kodama, and exports, through the API and the CLI. */
@NullMarked
package io.kodama.feature.importexport;

import org.jspecify.annotations.NullMarked;
