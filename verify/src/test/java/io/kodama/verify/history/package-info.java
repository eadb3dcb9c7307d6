/** Tests of the event log files. */
@NullMarked
package io.kodama.verify.history;

import org.jspecify.annotations.NullMarked;
