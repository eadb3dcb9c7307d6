/**
 * Calls on a gateway. {@code CallSequencer} orders the versions of each call, one {@code
 * CallFanOut} per event loop sends them to clients, and {@code CallRouter} relays signals and
 * reconciles with the database.
 */
@NullMarked
package io.kodama.core.gateway.call;

import org.jspecify.annotations.NullMarked;
