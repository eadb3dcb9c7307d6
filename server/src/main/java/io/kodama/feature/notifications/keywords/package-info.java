/**
 * Turns keyword matches into mentions. A job follows the committed messages, so sending a message
 * does no extra work.
 */
@NullMarked
package io.kodama.feature.notifications.keywords;

import org.jspecify.annotations.NullMarked;
