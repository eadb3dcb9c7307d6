/** Around the server: texts as Slack's programs write them, read as Markdown. */
@NullMarked
package io.kodama.platform.slack;

import org.jspecify.annotations.NullMarked;
