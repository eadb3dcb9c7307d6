/**
 * What the parts of the gateway receive from outside: the stores and buses, and the index of
 * connections.
 */
@NullMarked
package io.kodama.core.gateway.ports;

import org.jspecify.annotations.NullMarked;
