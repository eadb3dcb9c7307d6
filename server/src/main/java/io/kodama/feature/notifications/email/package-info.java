/**
 * Email for missed mentions and direct messages. A periodic scan queues them, so sending a message
 * does no extra work. Nothing runs without an SMTP server.
 */
@NullMarked
package io.kodama.feature.notifications.email;

import org.jspecify.annotations.NullMarked;
