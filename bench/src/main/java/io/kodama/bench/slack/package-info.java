/** Load on the Slack-compatible API. */
@NullMarked
package io.kodama.bench.slack;

import org.jspecify.annotations.NullMarked;
