/** Push notifications for iOS apps through APNs, over HTTP/2 with a token that the server signs. */
@NullMarked
package io.kodama.feature.notifications.push.apns;

import org.jspecify.annotations.NullMarked;
