package io.kodama.auth;

import io.kodama.store.postgres.CredentialStore;
import io.kodama.store.postgres.ResetStore;
import io.kodama.store.postgres.SecondStepStore;
import io.kodama.store.postgres.TokenStore;
import io.kodama.store.postgres.UserStore;

/** What is known of accounts. */
public record AuthStores(
    UserStore users,
    TokenStore tokens,
    ResetStore resets,
    SecondStepStore secondSteps,
    CredentialStore credentials) {}
