/**
 * Assembles a server: opens the adapters of a composition, starts the components in dependency
 * order and stops them in reverse. The core and the features see only the ports. The entry point is
 * {@link io.kodama.app.Server}.
 */
@NullMarked
package io.kodama.app;

import org.jspecify.annotations.NullMarked;
