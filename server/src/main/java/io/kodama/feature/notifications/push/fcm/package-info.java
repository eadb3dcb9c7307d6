/** Push notifications for Android apps through the Firebase Cloud Messaging HTTP v1 API. */
@NullMarked
package io.kodama.feature.notifications.push.fcm;

import org.jspecify.annotations.NullMarked;
