/**
 * What adapters share that speak to a service over HTTP: the client with its bounds, what a status
 * means, signed tokens.
 */
@NullMarked
package io.kodama.feature.notifications.push.http;

import org.jspecify.annotations.NullMarked;
