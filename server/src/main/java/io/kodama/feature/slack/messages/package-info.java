/** Converts messages between Slack's format and Kodama's, and posts and changes them for bots. */
@NullMarked
package io.kodama.feature.slack.messages;

import org.jspecify.annotations.NullMarked;
