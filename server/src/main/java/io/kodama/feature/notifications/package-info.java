/**
 * Push notifications for users whom a message did not reach. It runs in a separate role, {@code
 * push}, so that a slow push service never slows down chat.
 *
 * <p>This feature is not notified of messages. Several times a second, {@link
 * io.kodama.feature.notifications.NotificationPlanner} polls the store for unprocessed messages in
 * the rooms of users who receive notifications. It decides whom to notify, immediately for users
 * without a connected device and a few seconds later for the others, and stores the pending
 * notifications. {@link io.kodama.feature.notifications.NotificationDispatcher} enqueues those that
 * are due, and {@link io.kodama.feature.notifications.NotificationSender} rechecks and sends them.
 * If a process dies, the others take over its work.
 */
@NullMarked
package io.kodama.feature.notifications;

import org.jspecify.annotations.NullMarked;
