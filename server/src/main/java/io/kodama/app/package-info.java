/**
 * Assembles a server: opens the adapters of a composition, starts the components in dependency
 * order and stops them in reverse. No other package knows which adapters are in use. The entry
 * point is {@link io.kodama.app.Server}.
 */
@NullMarked
package io.kodama.app;

import org.jspecify.annotations.NullMarked;
