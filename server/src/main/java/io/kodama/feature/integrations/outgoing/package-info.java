/** Delivers room events to outgoing webhooks. Events are read from the store, so none is lost. */
@NullMarked
package io.kodama.feature.integrations.outgoing;

import org.jspecify.annotations.NullMarked;
