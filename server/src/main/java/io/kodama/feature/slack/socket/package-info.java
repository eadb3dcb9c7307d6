/** Socket Mode: the WebSocket connections of Slack bots that have no URL. */
@NullMarked
package io.kodama.feature.slack.socket;

import org.jspecify.annotations.NullMarked;
