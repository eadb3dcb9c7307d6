package io.kodama.core.uploads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.local.ClusterComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;

/** A real clamd whose only signature matches a harmless text. It accepts 2 MiB and scans 1 MiB. */
public final class TestClamd implements AutoCloseable {

  /** The text that the signature matches. */
  public static final String MARKER = "kodama-test-signature";

  private final Path folder;
  private final int port = ClusterComponent.freePort();
  private Process process;

  /**
   * @param folder an empty directory
   * @param reportsLimits the value of AlertExceedsMax
   */
  public TestClamd(Path folder, boolean reportsLimits) throws IOException {
    this.folder = folder;
    Files.writeString(
        folder.resolve("clamd.conf"),
        """
        Foreground yes
        DatabaseDirectory %1$s
        TemporaryDirectory %1$s
        LocalSocket %2$s
        TCPAddr 127.0.0.1
        TCPSocket %3$d
        MaxFileSize 1M
        StreamMaxLength 2M
        AlertEncrypted yes
        AlertExceedsMax %4$s
        """
            .formatted(folder, socket(), port, reportsLimits));
    process = launch(MARKER);
  }

  public String socket() {
    return folder.resolve("socket").toString();
  }

  public String tcpAddress() {
    return "127.0.0.1:" + port;
  }

  /** Causes an outage until {@link #restart}. */
  public void stop() {
    close();
  }

  /** Starts again, with a signature for this text. */
  public void restart(String marker) throws IOException {
    close();
    process = launch(marker);
  }

  private Process launch(String marker) throws IOException {
    Files.writeString(
        folder.resolve("test.ndb"),
        "Kodama.Test:0:*:" + HexFormat.of().formatHex(marker.getBytes(UTF_8)) + "\n");
    Path log = folder.resolve("log");
    Process started =
        new ProcessBuilder(
                "sh", "-c", "PATH=$PATH:/usr/sbin:/usr/local/sbin; exec clamd -c clamd.conf")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    ClamdClient client = new ClamdClient(ClamdAddress.parse(socket()), 1024, Duration.ofMinutes(1));
    await().until(() -> !started.isAlive() || client.test().isEmpty());
    assertThat(started.isAlive()).as(Files.readString(log)).isTrue();
    return started;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
