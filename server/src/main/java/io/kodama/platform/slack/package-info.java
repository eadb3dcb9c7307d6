/** Converts Slack's message formats to Markdown. */
@NullMarked
package io.kodama.platform.slack;

import org.jspecify.annotations.NullMarked;
