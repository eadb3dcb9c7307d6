package io.kodama.platform.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The URL of PostgreSQL, Redis or RabbitMQ. Unlike {@link URI}, this accepts several hosts and a
 * password that was pasted without percent-encoding. An invalid URL causes an {@link
 * IllegalArgumentException} whose message contains no part of it.
 *
 * @param scheme in lower case
 * @param user decoded; null if the URL has no credentials
 * @param password decoded; null if the credentials have no colon
 * @param hosts comma-separated, with optional ports; may be empty
 * @param rest the path, query and fragment, as written
 */
public record ServiceUrl(
    String scheme, @Nullable String user, @Nullable String password, String hosts, String rest) {

  private static final Pattern SCHEME = Pattern.compile("([A-Za-z][A-Za-z+-]*)://");
  private static final Pattern QUERY = Pattern.compile("\\?\\w+=");
  private static final Pattern HOST =
      Pattern.compile("(?:[\\w.-]*|\\[[\\w:.%]+])(?::(\\d{1,5})?)?");
  private static final Pattern BARE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");

  /** Credentials before an unmistakable host. A later {@code @} belongs to the path. */
  private static final Pattern ENCODED_CREDENTIALS =
      Pattern.compile("([^/?#@]*)@[\\w.,:-]+(?::\\d+|\\.[a-z]{2,}|\\.\\d+)[/#][^/:]*");

  public static ServiceUrl parse(String text) {
    String url = text.strip();
    Matcher scheme = SCHEME.matcher(url);
    require(scheme.lookingAt(), "it does not start with a scheme and ://");
    String body = url.substring(scheme.end());
    int at = endOfCredentials(body);
    String[] credentials = at < 0 ? new String[0] : body.substring(0, at).split(":", 2);
    String hosts = body.substring(at + 1).split("[/?#]", 2)[0];
    require(areHosts(hosts), "a host or port is malformed");
    return new ServiceUrl(
        scheme.group(1).toLowerCase(Locale.ROOT),
        credentials.length > 0 ? decode(credentials[0]) : null,
        credentials.length > 1 ? decode(credentials[1]) : null,
        hosts,
        body.substring(at + 1 + hosts.length()));
  }

  private static int endOfCredentials(String body) {
    String address = QUERY.split(body, 2)[0];
    Matcher encoded = ENCODED_CREDENTIALS.matcher(address);
    if (encoded.matches()) {
      return encoded.end(1);
    }
    return address.startsWith("/") ? -1 : address.lastIndexOf('@');
  }

  static boolean areHosts(String hosts) {
    return Arrays.stream(hosts.split(",", -1))
        .map(HOST::matcher)
        .allMatch(host -> host.matches() && (host.group(1) == null || isPort(host.group(1))));
  }

  private static boolean isPort(String digits) {
    int port = Integer.parseInt(digits);
    return port >= 1 && port <= 65_535;
  }

  /** Returns a Redis or Valkey URL in the form that the client library reads. */
  static String redis(String text) {
    ServiceUrl url = parse(text);
    String scheme = url.scheme.replaceFirst("^valkey", "redis");
    if (!scheme.matches("redis[+-]socket")) {
      require(scheme.matches("rediss?(-sentinel)?|redis\\+(ssl|tls)"), "the scheme is unknown");
      require(!url.hosts.isEmpty(), "it has no host");
      require(url.rest.matches("(/\\d{0,9})?([?#].*)?"), "the database is not a number");
    }
    return url.format(scheme, url.rest);
  }

  /** Returns the URL of a Redis Cluster, with one or more nodes. */
  static String redisCluster(String text) {
    String normalized = redis(text);
    ServiceUrl url = parse(normalized);
    require(url.scheme.matches("rediss?"), "the scheme is not redis or rediss");
    require(!url.hosts.matches("[,:].*|.*,(?:[,:].*)?"), "a host is missing");
    require(url.rest.matches("(/0?)?([?#].*)?"), "a Redis Cluster has only database 0");
    return normalized;
  }

  /** Returns an AMQP URL in the form that the client library reads. */
  static String amqp(String text) {
    ServiceUrl url = parse(text);
    require(url.scheme.matches("amqps?"), "the scheme is unknown");
    require(!url.hosts.isEmpty(), "it has no host");
    // Other clients read "/" and "//" as the default virtual host.
    return url.format(url.scheme, url.rest.replaceFirst("^//?(?=\\?|$)", ""));
  }

  private String format(String newScheme, String newRest) {
    String secret = Optional.ofNullable(password).map(text -> ":" + encode(text)).orElse("");
    String credentials = user == null ? "" : encode(user) + secret + "@";
    try {
      return new URI(newScheme + "://" + credentials + hosts + newRest).toString();
    } catch (URISyntaxException _) { // its message contains the URL
      throw new IllegalArgumentException("a special character is not percent-encoded");
    }
  }

  static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }

  /** Decodes percent-encoding. A plus sign and a {@code %} without two hex digits are literal. */
  static String decode(String text) {
    return URLDecoder.decode(
        BARE_PERCENT.matcher(text).replaceAll("%25").replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Omits the credentials and the parameters. */
  @Override
  public String toString() {
    return scheme + "://" + hosts;
  }
}
