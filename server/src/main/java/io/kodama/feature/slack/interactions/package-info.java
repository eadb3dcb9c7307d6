/** Slash commands, actions, response URLs and ephemeral messages in Slack's format. */
@NullMarked
package io.kodama.feature.slack.interactions;

import org.jspecify.annotations.NullMarked;
