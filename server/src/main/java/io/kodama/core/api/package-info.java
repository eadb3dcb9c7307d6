/**
 * The HTTP routes of the messaging core, and the services that they share with the routes of
 * features.
 */
@NullMarked
package io.kodama.core.api;

import org.jspecify.annotations.NullMarked;
