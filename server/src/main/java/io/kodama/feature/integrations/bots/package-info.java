/** Shared by steps: asks other programs something that somebody waits for. */
@NullMarked
package io.kodama.feature.integrations.bots;

import org.jspecify.annotations.NullMarked;
