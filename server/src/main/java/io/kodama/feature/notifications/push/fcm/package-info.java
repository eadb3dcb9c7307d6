/** Adapter: Android apps, through Firebase Cloud Messaging's HTTP v1 API. */
@NullMarked
package io.kodama.feature.notifications.push.fcm;

import org.jspecify.annotations.NullMarked;
