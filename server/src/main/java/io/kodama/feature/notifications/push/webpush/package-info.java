/**
 * Adapter: browsers, through the push service that each of them names (RFC 8030). What is sent only
 * the browser can read (RFC 8291); we are known by a key (RFC 8292).
 */
@NullMarked
package io.kodama.feature.notifications.push.webpush;

import org.jspecify.annotations.NullMarked;
