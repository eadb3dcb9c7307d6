package io.kodama.feature.notifications;

import io.kodama.model.PushKind;
import java.util.Set;

/**
 * The push notification services that this server supports.
 *
 * @param vapidPublicKey the key to which browsers bind subscriptions (RFC 8292), a P-256 point in
 *     base64url
 */
public record PushOptions(Set<PushKind> kinds, String vapidPublicKey) {}
