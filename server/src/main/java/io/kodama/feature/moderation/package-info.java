/** Blocks, reports and bans. */
@NullMarked
package io.kodama.feature.moderation;

import org.jspecify.annotations.NullMarked;
