/** Adapter: a server of the operator's, by signed calls in the form of Standard Webhooks. */
@NullMarked
package io.kodama.feature.notifications.push.webhook;

import org.jspecify.annotations.NullMarked;
