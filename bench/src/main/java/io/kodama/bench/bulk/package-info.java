/** Generates a large Slack export, and runs the commands that import, export and back up data. */
@NullMarked
package io.kodama.bench.bulk;

import org.jspecify.annotations.NullMarked;
