/** Validates Slack's message formats, and converts them to Markdown and to Kodama's block model. */
@NullMarked
package io.kodama.platform.slack;

import org.jspecify.annotations.NullMarked;
