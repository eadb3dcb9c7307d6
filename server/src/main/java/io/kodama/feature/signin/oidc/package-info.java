/**
 * Single sign-on with OpenID Connect, using the authorization code flow with PKCE. A provider's
 * endpoints and keys are fetched on first use and refreshed periodically, so the server can start
 * without the provider and its keys can rotate. All calls block on the provider for at most a few
 * seconds and must run on virtual threads.
 */
@NullMarked
package io.kodama.feature.signin.oidc;

import org.jspecify.annotations.NullMarked;
