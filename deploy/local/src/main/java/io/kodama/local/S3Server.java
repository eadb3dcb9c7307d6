package io.kodama.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An S3-compatible store backed by a directory, using the bundled S3Proxy. It listens on loopback
 * only and has one bucket.
 */
public final class S3Server extends ClusterComponent {

  public static final String BUCKET = "kodama-files";
  public static final String ACCESS_KEY = "kodama";
  public static final String SECRET_KEY = "kodama-secret";

  /** The resource directory of its libraries, which are kept off the main class path. */
  private static final String LIBRARIES = "s3proxy";

  /** The library has no logging configuration, and its debug log grows faster than its data. */
  private static final String LOGGING =
      """
      <configuration>
        <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%date{ISO8601} %-5level %logger{0} %msg%n</pattern></encoder>
        </appender>
        <root level="WARN"><appender-ref ref="out"/></root>
      </configuration>
      """;

  private final int port;
  private String extraProperties = "";

  public S3Server(String name, Path folder, int port) {
    super(name, "s3", folder);
    this.port = port;
  }

  /** Returns a server on a free port in a temporary directory. Does not start it. */
  public static S3Server temporary(Path folder) {
    return new S3Server("s3", folder, SystemPrograms.freePort());
  }

  /** Returns whether S3Proxy is bundled. If not, files are stored in a directory. */
  public static boolean isIncluded() {
    return S3Server.class.getResource("/" + LIBRARIES) != null;
  }

  /** Returns the bucket's directory, which holds each object under its key. */
  Path bucketDirectory() {
    return folder().resolve("data").resolve(BUCKET);
  }

  public int port() {
    return port;
  }

  /** Sets additional S3Proxy properties for its next start. */
  public void configure(String properties) {
    extraProperties = properties;
  }

  /** Returns the environment variables that configure a server to use this store. */
  public Map<String, String> settings() {
    return Map.of(
        "KODAMA_FILES_S3_ENDPOINT", "http://127.0.0.1:" + port,
        "KODAMA_FILES_S3_BUCKET", BUCKET,
        "KODAMA_FILES_S3_ACCESS_KEY", ACCESS_KEY,
        "KODAMA_FILES_S3_SECRET_KEY", SECRET_KEY);
  }

  @Override
  List<String> command() throws IOException {
    Path data = Files.createDirectories(bucketDirectory()).getParent();
    Path configuration = folder().resolve("s3proxy.conf");
    Files.writeString(
        configuration,
        """
        s3proxy.endpoint=http://127.0.0.1:%d
        s3proxy.authorization=aws-v2-or-v4
        s3proxy.identity=%s
        s3proxy.credential=%s
        jclouds.provider=filesystem-nio2
        jclouds.filesystem.basedir=%s
        """
                .formatted(port, ACCESS_KEY, SECRET_KEY, data)
            + extraProperties);
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx128m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "--sun-misc-unsafe-memory-access=allow",
        "-Dlogback.configurationFile="
            + Files.writeString(folder().resolve("logback.xml"), LOGGING),
        "-cp",
        SystemPrograms.resourceDirectory(LIBRARIES, folder().resolve("lib")) + "/*",
        "org.gaul.s3proxy.Main",
        "--properties",
        configuration.toString());
  }

  /** A running S3Proxy rejects an unsigned request with 403. */
  @Override
  public boolean isReady() {
    byte[] request = "GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    return exchange(port, request, 12).endsWith(" 403");
  }

  @Override
  public Optional<String> url() {
    return Optional.of("http://127.0.0.1:" + port);
  }
}
