package io.kodama.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds code that could send an HTTP request without {@code outbound.proxy} or its credentials. */
final class HttpClientRule {

  private static final Pattern CLIENTS =
      Pattern.compile(
          String.join(
              "|",
              "java\\.net\\.http\\.HttpClient\\.(newBuilder|newHttpClient)",
              "java\\.net\\.http\\.HttpClient\\$Builder\\.(proxy|authenticator|build)",
              "java\\.net\\.URL\\.(openConnection|openStream|getContent)",
              "io\\.vertx\\.core\\.Vertx\\.(create(Http|WebSocket)Client|httpClientBuilder)",
              "io\\.netty\\..*HttpClientCodec",
              "org\\.jsoup\\.Jsoup\\.(connect|newSession|parse\\(java\\.net\\.URL)",
              "io\\.opentelemetry\\..*Exporter\\.(builder|getDefault)\\(",
              "org\\.shredzone\\.acme4j\\.Session\\.<init>",
              "software\\.amazon\\.awssdk\\..*Client\\.(builder|create)\\(",
              "com\\.nimbusds\\..*(HTTPRequest\\.(send\\(\\)|toHttpURLConnection)|Metadata\\.resolve\\()",
              "com\\.nimbusds\\..*(DefaultResourceRetriever|RemoteJWKSet)",
              "com\\.nimbusds\\..*(JWKSourceBuilder\\.create|JWKSet\\.load|Validator\\.<init>)\\(.*java\\.net\\.URL(, int.*)?\\)"));

  /** The classes that may create a client, with the reason. */
  private static final Map<String, String> EXCEPTIONS =
      Map.of(
          "HttpClients", "the factory",
          "ProxiedHttpClient", "part of the factory",
          "AcmeClient$1", "a session that uses the factory",
          "S3ClientFactory", "uses the factory if there is a proxy",
          "S3Credentials", "uses the transport of S3ClientFactory",
          "MessageSpans", "adds the credentials of the proxy",
          "LocalServerDiagnosis", "calls only this machine",
          "ClassPathFolder", "reads the jar");

  private HttpClientRule() {}

  static List<String> findViolations(JavaClasses classes) {
    return classes.stream()
        .filter(
            type ->
                !EXCEPTIONS.containsKey(
                    type.getName().substring(type.getPackageName().length() + 1)))
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
        .filter(access -> CLIENTS.matcher(access.getTarget().getFullName()).lookingAt())
        .map(JavaAccess::getDescription)
        .toList();
  }
}
