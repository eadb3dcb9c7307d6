/**
 * Passkeys (WebAuthn). After verifying the user, a device or password manager signs a challenge
 * with a key that is bound to this server. Nothing in this package uses the network.
 */
@NullMarked
package io.kodama.feature.signin.passkey;

import org.jspecify.annotations.NullMarked;
