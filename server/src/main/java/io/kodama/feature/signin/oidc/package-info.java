/**
 * Signing in at a company's provider by OpenID Connect: the authorization code flow with PKCE. A
 * provider is asked for its addresses and keys when they are first needed, and again in time, so
 * that the server starts without it and its keys can change. Everything here waits for the
 * provider, some seconds at most, and belongs on virtual threads.
 */
@NullMarked
package io.kodama.feature.signin.oidc;

import org.jspecify.annotations.NullMarked;
