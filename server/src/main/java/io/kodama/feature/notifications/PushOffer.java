package io.kodama.feature.notifications;

import io.kodama.model.PushKind;
import java.util.Set;

/**
 * How this system can notify.
 *
 * @param vapidPublicKey what a browser binds its subscription to (RFC 8292): a P-256 point in
 *     base64url
 */
public record PushOffer(Set<PushKind> kinds, String vapidPublicKey) {}
