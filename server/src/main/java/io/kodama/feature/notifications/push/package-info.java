/**
 * Port: notifications on devices that chat does not reach. One {@link io.kodama.push.PushService}
 * for each {@link io.kodama.message.PushKind}, and {@link io.kodama.push.NoticeQueue} between who
 * decides and who sends. Calls block and belong on virtual threads. Adapters: services {@code
 * .webpush}, {@code .fcm}, {@code .apns}, {@code .webhook}, {@code .log}; queues {@code .memory},
 * {@code .rabbit}.
 */
@NullMarked
package io.kodama.feature.notifications.push;

import org.jspecify.annotations.NullMarked;
