/** Adapter: iOS apps, through Apple's push service: HTTP/2, with a token that we sign. */
@NullMarked
package io.kodama.feature.notifications.push.apns;

import org.jspecify.annotations.NullMarked;
