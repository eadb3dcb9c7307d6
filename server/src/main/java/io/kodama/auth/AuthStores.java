package io.kodama.auth;

import io.kodama.store.CredentialStore;
import io.kodama.store.ResetStore;
import io.kodama.store.SecondStepStore;
import io.kodama.store.TokenStore;
import io.kodama.store.UserStore;

/** What is known of accounts. */
public record AuthStores(
    UserStore users,
    TokenStore tokens,
    ResetStore resets,
    SecondStepStore secondSteps,
    CredentialStore credentials) {}
