package io.kodama.app.cli;

import io.kodama.platform.config.HttpConfig;
import java.util.Optional;
import java.util.Set;

/** Determines the base URL of the links that commands print. */
final class CommandLinks {

  private static final Set<String> LOCAL_HOSTS = Set.of("0.0.0.0", "::", "127.0.0.1", "::1");
  private static final int HTTPS_PORT = 443;

  private CommandLinks() {}

  /** Returns the address that users open, if the configuration states it. */
  static Optional<String> publicAddress(HttpConfig http) {
    String port = http.port() == HTTPS_PORT ? "" : ":" + http.port();
    return http.publicUrl()
        .or(() -> http.acme().map(acme -> "https://" + acme.domain() + port + http.basePath()));
  }

  /** Returns the public address, or else one that works in a browser on this machine. */
  static String address(HttpConfig http) {
    String host = http.host();
    String name =
        LOCAL_HOSTS.contains(host) ? "localhost" : host.contains(":") ? "[" + host + "]" : host;
    String scheme = http.tls().isPresent() ? "https" : "http";
    return publicAddress(http)
        .orElse("%s://%s:%d%s".formatted(scheme, name, http.port(), http.basePath()));
  }
}
