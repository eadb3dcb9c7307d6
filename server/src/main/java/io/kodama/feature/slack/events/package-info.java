/** Sends events, commands and button presses to Slack bots, over HTTP or Socket Mode. */
@NullMarked
package io.kodama.feature.slack.events;

import org.jspecify.annotations.NullMarked;
