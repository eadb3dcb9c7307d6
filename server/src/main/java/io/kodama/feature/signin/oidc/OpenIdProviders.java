package io.kodama.feature.signin.oidc;

import io.kodama.core.auth.SignInTickets;
import io.kodama.platform.outbound.ConnectionReport;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The configured identity providers. Thread-safe. */
public final class OpenIdProviders {

  private final OpenIdHttpClient http = new OpenIdHttpClient();
  private final Supplier<List<OpenIdProviderConfig>> configs;
  private final SignInTickets tickets;
  private final InstantSource clock;
  private final Map<OpenIdProviderConfig, OpenIdProvider> clients = new HashMap<>();

  public OpenIdProviders(
      Supplier<List<OpenIdProviderConfig>> configs, SignInTickets tickets, InstantSource clock) {
    this.configs = configs;
    this.tickets = tickets;
    this.clock = clock;
  }

  /** Returns the current providers, ordered by id. An unchanged one keeps its cached keys. */
  public synchronized List<OpenIdProvider> all() {
    List<OpenIdProviderConfig> current = configs.get();
    clients.keySet().retainAll(current);
    return current.stream().map(config -> clients.computeIfAbsent(config, this::create)).toList();
  }

  private OpenIdProvider create(OpenIdProviderConfig config) {
    return new OpenIdProvider(config, http, tickets, clock);
  }

  /** Tests settings that need not be saved. Blocking. */
  public ConnectionReport test(OpenIdProviderConfig config, String redirectUri) {
    return new OpenIdCheck(config, create(config), http).run(redirectUri);
  }

  public Optional<OpenIdProvider> find(String id) {
    return all().stream().filter(provider -> provider.id().equals(id)).findFirst();
  }
}
