/** Complete runs: start a server, generate load, inject faults, and check the guarantees. */
@NullMarked
package io.kodama.verify.run;

import org.jspecify.annotations.NullMarked;
