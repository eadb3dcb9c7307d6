package io.kodama.api;

import io.kodama.auth.AccessTokens;
import io.kodama.auth.Accounts;
import io.kodama.auth.ApiKeys;
import io.kodama.auth.CredentialRegistry;
import io.kodama.auth.Identities;
import io.kodama.auth.SecondSteps;
import io.kodama.auth.openid.OpenIdProviders;
import io.kodama.auth.passkey.Passkeys;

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
