/**
 * Presence: which users are connected where, and which are online. A session is a lease that its
 * gateway renews. A user is online while any lease lasts and for a short grace period afterwards,
 * so that an unstable mobile connection does not make the status flicker. Adapters: {@code
 * .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.core.presence;

import org.jspecify.annotations.NullMarked;
