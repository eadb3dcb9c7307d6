/** Slack's methods for streamed answers and the status of an assistant. */
@NullMarked
package io.kodama.feature.slack.streams;

import org.jspecify.annotations.NullMarked;
