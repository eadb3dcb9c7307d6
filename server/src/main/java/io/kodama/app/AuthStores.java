package io.kodama.app;

import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
import io.kodama.feature.signin.password.ResetStore;
import io.kodama.feature.signin.session.CredentialStore;
import io.kodama.feature.signin.twofactor.SecondStepStore;

/** What is known of accounts. */
public record AuthStores(
    UserStore users,
    TokenStore tokens,
    ResetStore resets,
    SecondStepStore secondSteps,
    CredentialStore credentials) {}
