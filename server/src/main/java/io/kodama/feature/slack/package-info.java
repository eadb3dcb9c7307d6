/** The Slack-compatible API. It translates between Slack's formats and Kodama's services. */
@NullMarked
package io.kodama.feature.slack;

import org.jspecify.annotations.NullMarked;
