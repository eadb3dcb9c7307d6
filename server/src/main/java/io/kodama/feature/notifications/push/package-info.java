/**
 * Push notifications for devices that are not connected. There is one {@link
 * io.kodama.feature.notifications.push.PushService} per {@link io.kodama.model.PushKind}, and a
 * {@link io.kodama.feature.notifications.push.NotificationQueue} between the dispatcher and the
 * senders. Calls block and should run on virtual threads. Service adapters: {@code .webpush},
 * {@code .fcm}, {@code .apns}, {@code .webhook}, {@code .log}. Queue adapters: {@code .memory},
 * {@code .rabbit}.
 */
@NullMarked
package io.kodama.feature.notifications.push;

import org.jspecify.annotations.NullMarked;
