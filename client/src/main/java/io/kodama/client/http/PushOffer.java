package io.kodama.client.http;

import java.util.List;

/**
 * The push notification services that the server supports.
 *
 * @param kinds for example {@code webpush}, {@code fcm} and {@code apns}
 * @param vapidPublicKey the application server key for browsers
 */
public record PushOffer(List<String> kinds, String vapidPublicKey) {}
