/** Slash commands, button presses and ephemeral messages. */
@NullMarked
package io.kodama.feature.integrations.interactions;

import org.jspecify.annotations.NullMarked;
