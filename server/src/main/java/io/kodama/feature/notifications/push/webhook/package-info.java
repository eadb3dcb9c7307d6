/** Push notifications to a server run by the operator, signed according to Standard Webhooks. */
@NullMarked
package io.kodama.feature.notifications.push.webhook;

import org.jspecify.annotations.NullMarked;
