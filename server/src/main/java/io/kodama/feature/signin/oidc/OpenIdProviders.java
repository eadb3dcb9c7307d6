package io.kodama.feature.signin.oidc;

import io.kodama.core.auth.SignInTickets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The configured identity providers. Thread-safe. */
public final class OpenIdProviders {

  private final List<OpenIdProvider> all;

  public OpenIdProviders(
      List<OpenIdProviderConfig> configs, SignInTickets tickets, InstantSource clock) {
    OpenIdHttpClient http = new OpenIdHttpClient();
    this.all =
        configs.stream().map(config -> new OpenIdProvider(config, http, tickets, clock)).toList();
  }

  /** Returns the providers, ordered by id. */
  public List<OpenIdProvider> all() {
    return all;
  }

  public Optional<OpenIdProvider> find(String id) {
    return all.stream().filter(provider -> provider.id().equals(id)).findFirst();
  }
}
