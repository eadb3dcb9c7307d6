/**
 * Who somebody is: passwords, access tokens, refresh tokens, API keys, and the rules for names. And
 * who may come and stay: invitations, what administrators chose for the whole server, and whom they
 * keep out.
 *
 * <p>Shared by the steps that meet callers. {@link io.kodama.auth.AccessTokens#verify} does not
 * block and runs on any thread, event loops included; everything else here hashes passwords or
 * reaches the store and belongs on virtual threads.
 */
@NullMarked
package io.kodama.feature.signin;

import org.jspecify.annotations.NullMarked;
