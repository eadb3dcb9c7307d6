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
          "Address to listen on; 127.0.0.1 to serve this machine or a proxy on it only.");
  static final Setting<Integer> PORT =
      SECTION.add(
          "http.port",
          "8080",
          integer(0, 65535),
          "One port for UI, API, WebSocket, health and metrics; 0 takes a free one.");
  static final Setting<Path> TLS_CERTIFICATE =
      SECTION.add(
          "http.tls-certificate",
          "",
          path(),
          "A certificate and those that vouch for it, in PEM: the port then speaks TLS 1.2 and 1.3 only. Without it, have a proxy do so. A renewed one is used within seconds.");
  static final Setting<Path> TLS_KEY =
      SECTION.add("http.tls-key", "", path(), "Its private key, in PEM, not encrypted.");
  static final Setting<String> ACME_DOMAIN =
      SECTION.add(
          "http.acme-domain",
          "",
          matching("|[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?", "such as chat.example.com"),
          "The name under which people reach the server: it then gets its certificate by itself, from"
              + " Let's Encrypt unless told otherwise, whose terms you agree to by this, and renews"
              + " it. Port 80 of the name has to lead here.");
  static final Setting<String> ACME_EMAIL =
      SECTION.add(
          "http.acme-email",
          "",
          text(),
          "The contact address of the ACME account. Let's Encrypt does not keep it and sends no expiry notices; other certificate authorities may require it.");
  static final Setting<URI> ACME_DIRECTORY =
      SECTION.add(
          "http.acme-directory",
          "https://acme-v02.api.letsencrypt.org/directory",
          address(),
          "Another authority that speaks ACME, such as your company's.");
  static final Setting<Integer> ACME_PORT =
      SECTION.add(
          "http.acme-port",
          "80",
          integer(1, 65535),
          "Where the authority is answered, and everybody else led to `http.port`, when something else"
              + " passes port 80 on to this one.");
  static final Setting<List<IpNetwork>> TRUSTED_PROXIES =
      SECTION.add(
          "http.trusted-proxies",
          "",
          networks(),
          "Addresses whose X-Forwarded-For is believed; anybody else could forge it to escape"
              + " per-address limits.");
  static final Setting<List<IpNetwork>> METRICS_ALLOW =
      SECTION.add(
          "metrics.allow",
          "127.0.0.0/8,::1,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,169.254.0.0/16,100.64.0.0/10,fc00::/7,fe80::/10",
          networks(),
          "Addresses that may read `/metrics`: this machine and private networks, where Prometheus"
              + " usually is. Behind a trusted proxy the client's address counts; 0.0.0.0/0,::/0"
              + " for everybody.");
  static final Setting<List<String>> ALLOWED_ORIGINS =
      SECTION.add(
          "http.allowed-origins",
          "*",
          stringList(),
          "Origins of web pages that may call the API and open a WebSocket, besides the server's own."
              + " Tokens travel in headers and frames, not cookies, so a foreign page gains nothing;"
              + " narrow it all the same if you can.");
  public static final Setting<Optional<String>> PUBLIC_URL =
      SECTION.add(
          "http.public-url",
          "",
          optional(matching("https?://[^\\s/?#]+", "such as https://chat.example.com")),
          "Where people reach the server, for links in invitations; without it, links lead to where"
              + " the person who makes them has reached it.");
  static final Setting<String> BASE_PATH =
      SECTION.add(
          "http.base-path",
          "",
          matching("|(/[A-Za-z0-9._~-]{1,60}){1,4}", "such as /chat"),
          "Under which path people reach the server, where their address has others as well, such as"
              + " https://example.com/chat. A proxy before it may take the path off or leave it.");
  static final Setting<Integer> MAX_REQUESTS =
      SECTION.add(
          "http.max-requests",
          "256",
          integer(1, 100_000),
          "API requests worked on at once; past it the answer is 503 with Retry-After, before"
              + " memory and database connections run out.");
  static final Setting<Duration> IDLE_TIMEOUT =
      SECTION.add(
          "http.idle-timeout",
          "60s",
          duration("1s", "1h"),
          "A connection that neither sends nor gets anything is closed, and one whose next request"
              + " is not there by then: bounds slow-loris clients. WebSockets have their heartbeat"
              + " instead.");

  private HttpSettings() {}

  private static SettingType<URI> address() {
    SettingType<String> text = matching("https?://[^\\s?#]+", "an address");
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
        v.get(METRICS_ALLOW),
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
        v.reject("http.acme-domain: http.tls-certificate is set too; one of them has to go");
      }
      Path folder = v.dataDir().resolve("acme");
      return Optional.of(
          new HttpConfig.Tls(folder.resolve("certificate.pem"), folder.resolve("key.pem")));
    }
    boolean withCertificate = !certificate.toString().isEmpty();
    boolean withKey = !key.toString().isEmpty();
    if (withCertificate != withKey) {
      v.reject(
          "%s: it is missing, and %s is of no use without it"
              .formatted(
                  (withKey ? TLS_CERTIFICATE : TLS_KEY).key(),
                  (withKey ? TLS_KEY : TLS_CERTIFICATE).key()));
    }
    return withCertificate && withKey
        ? Optional.of(new HttpConfig.Tls(certificate, key))
        : Optional.empty();
  }
}
