/** Integrations: incoming webhooks, outgoing webhooks, bots, slash commands and buttons. */
@NullMarked
package io.kodama.feature.integrations;

import org.jspecify.annotations.NullMarked;
