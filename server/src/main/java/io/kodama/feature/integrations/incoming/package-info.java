/** Incoming webhooks, through which other systems post messages to a room. */
@NullMarked
package io.kodama.feature.integrations.incoming;

import org.jspecify.annotations.NullMarked;
