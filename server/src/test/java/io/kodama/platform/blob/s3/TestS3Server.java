package io.kodama.platform.blob.s3;

import io.kodama.local.S3Server;
import io.kodama.platform.blob.s3.S3Config.Checksums;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** A real S3-compatible server, shared by all tests in the JVM. */
public final class TestS3Server {

  private static final class Shared {
    static final S3Server SERVER = start();
  }

  private TestS3Server() {}

  private static S3Server start() {
    try {
      Path folder = Files.createTempDirectory("kodama-s3");
      S3Server server = S3Server.temporary(folder);
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(
                  () -> {
                    server.kill();
                    delete(folder);
                  }));
      server.start();
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path folder) {
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static int port() {
    return Shared.SERVER.port();
  }

  /**
   * Returns a configuration for the server.
   *
   * @param port the port of the server or of a proxy in front of it
   * @param prefix the key prefix that isolates the test
   */
  public static S3Config config(int port, String prefix, Path drafts) {
    return config(port, prefix, drafts, Checksums.REQUIRED, S3Server.SECRET_KEY);
  }

  static S3Config config(
      int port, String prefix, Path drafts, Checksums checksums, String secretKey) {
    URI endpoint = URI.create("http://127.0.0.1:" + port);
    return new S3Config(
        Optional.of(endpoint),
        "us-east-1",
        S3Server.BUCKET,
        prefix + "/",
        S3Config.CredentialSource.KEYS,
        S3Server.ACCESS_KEY,
        secretKey,
        "",
        true,
        checksums,
        Duration.ofSeconds(60),
        Optional.of(endpoint),
        drafts,
        true);
  }
}
