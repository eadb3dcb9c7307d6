package io.kodama.app;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.ApiKeys;
import io.kodama.feature.signin.Accounts;
import io.kodama.feature.signin.Identities;
import io.kodama.feature.signin.oidc.OpenIdProviders;
import io.kodama.feature.signin.passkey.Passkeys;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.feature.signin.twofactor.SecondSteps;

/** How the API knows its callers. */
public record ApiAuth(
    Accounts accounts,
    CredentialRegistry credentials,
    AccessTokens tokens,
    ApiKeys apiKeys,
    SecondSteps secondSteps,
    Identities identities,
    OpenIdProviders providers,
    Passkeys passkeys) {}
