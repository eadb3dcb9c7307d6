/** The load generator's command line: selects the server, the scenario and the output directory. */
@NullMarked
package io.kodama.bench;

import org.jspecify.annotations.NullMarked;
