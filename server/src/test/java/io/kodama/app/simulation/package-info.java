/** Runs a whole embedded server through years of simulated time. */
@NullMarked
package io.kodama.app.simulation;

import org.jspecify.annotations.NullMarked;
