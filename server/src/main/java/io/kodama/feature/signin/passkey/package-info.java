/**
 * Passkeys (WebAuthn): a device or a password manager signs a challenge with a key that is good for
 * this server alone, after its person was recognised there. Nothing here reaches the network.
 */
@NullMarked
package io.kodama.feature.signin.passkey;

import org.jspecify.annotations.NullMarked;
