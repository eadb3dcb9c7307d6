/**
 * Tests of the gateway with a real database, worker and socket. All other components are in-memory.
 */
@NullMarked
package io.kodama.core.gateway;

import org.jspecify.annotations.NullMarked;
