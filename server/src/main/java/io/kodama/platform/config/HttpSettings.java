package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.integer;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.networks;
import static io.kodama.platform.config.SettingType.optional;
import static io.kodama.platform.config.SettingType.path;
import static io.kodama.platform.config.SettingType.stringList;
import static io.kodama.platform.config.SettingType.text;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Settings for the HTTP port. */
public final class HttpSettings {

  public static final SettingsSection SECTION = new SettingsSection();

  static final Setting<String> HOST =
      SECTION.add(
          "http.host",
          "0.0.0.0",
          text(),
          "The address to listen on. Use 127.0.0.1 to accept connections only from this machine,"
              + " such as from a local reverse proxy.");
  static final Setting<Integer> PORT =
      SECTION.add(
          "http.port",
          "8080",
          integer(0, 65535),
          "The port for the web app, API, WebSocket, health checks and metrics. 0 selects a free"
              + " port.");
  static final Setting<Path> TLS_CERTIFICATE =
      SECTION.add(
          "http.tls-certificate",
          "",
          path(),
          "The TLS certificate chain file, in PEM format. If set, the port accepts only TLS 1.2 and"
              + " 1.3. Otherwise use http.acme-domain or a reverse proxy for HTTPS. A renewed"
              + " certificate is loaded within seconds.");
  static final Setting<Path> TLS_KEY =
      SECTION.add(
          "http.tls-key",
          "",
          path(),
          "The unencrypted private key file for http.tls-certificate, in PEM format.");
  static final Setting<String> ACME_DOMAIN =
      SECTION.add(
          "http.acme-domain",
          "",
          matching(
              "|[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?",
              "a domain name such as chat.example.com"),
          "The server's public domain name. If set, the server obtains and renews its TLS"
              + " certificate with ACME, from Let's Encrypt by default, and you accept that"
              + " certificate authority's terms. Port 80 of the domain must reach this server.");
  static final Setting<String> ACME_EMAIL =
      SECTION.add(
          "http.acme-email",
          "",
          text(),
          "The contact address of the ACME account. Let's Encrypt does not keep it and sends no"
              + " expiry notices; other certificate authorities may require it.");
  static final Setting<URI> ACME_DIRECTORY =
      SECTION.add(
          "http.acme-directory",
          "https://acme-v02.api.letsencrypt.org/directory",
          address(),
          "The directory URL of the ACME certificate authority. Change it to use another one, such"
              + " as your company's.");
  static final Setting<Integer> ACME_PORT =
      SECTION.add(
          "http.acme-port",
          "80",
          integer(1, 65535),
          "The port that serves ACME HTTP-01 challenges and redirects all other requests to HTTPS"
              + " on `http.port`. Change it if port 80 is forwarded to another port.");
  static final Setting<List<IpNetwork>> TRUSTED_PROXIES =
      SECTION.add(
          "http.trusted-proxies",
          "",
          networks(),
          "Addresses of the reverse proxies whose X-Forwarded-For header is trusted. Other clients"
              + " could forge the header to evade per-address rate limits.");
  static final Setting<Integer> TRUSTED_HOPS =
      SECTION.add(
          "http.trusted-hops",
          "1",
          integer(1, 16),
          "The number of addresses that your proxies add to X-Forwarded-For, usually one each."
              + " Earlier addresses are ignored, because a client can forge them.");
  static final Setting<List<IpNetwork>> METRICS_ALLOW =
      SECTION.add(
          "metrics.allow",
          "127.0.0.0/8,::1",
          networks(),
          "Addresses that can read `/metrics`. Behind a trusted proxy, the client's address is"
              + " checked. If it is not set, the processes of a cluster also admit direct"
              + " connections from private networks. Use 0.0.0.0/0,::/0 to allow all addresses.");
  static final Setting<List<String>> ALLOWED_ORIGINS =
      SECTION.add(
          "http.allowed-origins",
          "*",
          stringList(),
          "Origins that can call the API (CORS) and open a WebSocket, in addition to the server's"
              + " own. Tokens are sent in headers and frames, not cookies, so another site cannot"
              + " use a user's session. Restrict the list anyway if you can.");
  public static final Setting<Optional<String>> PUBLIC_URL =
      SECTION.add(
          "http.public-url",
          "",
          optional(matching("https?://[^\\s/?#]+", "a URL such as https://chat.example.com")),
          "The public URL of the server, used in links such as invitations. If empty, a link uses"
              + " the address at which its creator reached the server.");
  static final Setting<String> BASE_PATH =
      SECTION.add(
          "http.base-path",
          "",
          matching("|(/[A-Za-z0-9._~-]{1,60}){1,4}", "a path such as /chat"),
          "The path prefix for serving Kodama under a subpath, such as /chat for"
              + " https://example.com/chat. A reverse proxy can either strip the prefix or keep"
              + " it.");
  static final Setting<Integer> MAX_REQUESTS =
      SECTION.add(
          "http.max-requests",
          "256",
          integer(1, 100_000),
          "Maximum number of concurrent API requests of each kind, such as sends or reads. As many"
              + " can wait. One user's excess gets 429, and further requests get 503.");
  static final Setting<Duration> IDLE_TIMEOUT =
      SECTION.add(
          "http.idle-timeout",
          "60s",
          duration("1s", "1h"),
          "How long an HTTP connection can be idle, or take to send its next request, before it is"
              + " closed. This limits Slowloris attacks. WebSocket connections use their heartbeat"
              + " instead.");

  private HttpSettings() {}

  private static SettingType<URI> address() {
    SettingType<String> text = matching("https?://[^\\s?#]+", "a URL");
    return new SettingType<>(text.allowed(), value -> URI.create(text.parser().apply(value)));
  }

  static HttpConfig read(SettingValues v) {
    return new HttpConfig(
        v.get(HOST),
        v.get(PORT),
        tls(v),
        v.get(ACME_DOMAIN).isEmpty()
            ? Optional.empty()
            : Optional.of(
                new AcmeConfig(
                    v.get(ACME_DOMAIN),
                    v.get(ACME_EMAIL),
                    v.get(ACME_DIRECTORY),
                    v.get(ACME_PORT))),
        v.get(TRUSTED_PROXIES),
        v.get(TRUSTED_HOPS),
        v.get(METRICS_ALLOW),
        v.get(ProcessSettings.COMPOSITION) == Composition.CLUSTER && !v.isSet(METRICS_ALLOW),
        new AllowedOrigins(v.get(ALLOWED_ORIGINS)),
        v.get(PUBLIC_URL).map(url -> url + v.get(BASE_PATH)),
        v.get(BASE_PATH),
        v.get(MAX_REQUESTS),
        Rate.perSecond(v.get(LimitSettings.CONNECTS), v.get(LimitSettings.CONNECTS_BURST)),
        v.get(IDLE_TIMEOUT));
  }

  private static Optional<HttpConfig.Tls> tls(SettingValues v) {
    Path certificate = v.get(TLS_CERTIFICATE);
    Path key = v.get(TLS_KEY);
    if (!v.get(ACME_DOMAIN).isEmpty()) {
      if (!certificate.toString().isEmpty()) {
        v.reject("http.acme-domain: cannot be combined with http.tls-certificate; remove one");
      }
      Path folder = v.dataDir().resolve("acme");
      return Optional.of(
          new HttpConfig.Tls(folder.resolve("certificate.pem"), folder.resolve("key.pem")));
    }
    boolean withCertificate = !certificate.toString().isEmpty();
    boolean withKey = !key.toString().isEmpty();
    if (withCertificate != withKey) {
      v.reject(
          "%s: required when %s is set"
              .formatted(
                  (withKey ? TLS_CERTIFICATE : TLS_KEY).key(),
                  (withKey ? TLS_KEY : TLS_CERTIFICATE).key()));
    }
    return withCertificate && withKey
        ? Optional.of(new HttpConfig.Tls(certificate, key))
        : Optional.empty();
  }
}
