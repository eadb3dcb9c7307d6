/**
 * Web Push: notifications for browsers, through the push service that each specifies (RFC 8030).
 * Only the browser can decrypt the payload (RFC 8291), and a VAPID key identifies the server (RFC
 * 8292).
 */
@NullMarked
package io.kodama.feature.notifications.push.webpush;

import org.jspecify.annotations.NullMarked;
