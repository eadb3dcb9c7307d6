/**
 * Modals and Home tabs: the {@code views.*} methods, and the routes through which users use them.
 */
@NullMarked
package io.kodama.feature.slack.views;

import org.jspecify.annotations.NullMarked;
