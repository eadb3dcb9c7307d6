package io.kodama.app.doctor;

import io.kodama.platform.runtime.Version;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a diagnosis and redacted logs to a ZIP archive that contains no secrets or message text.
 */
public record SupportBundle(Diagnosis diagnosis) {

  private static final int MAX_LOG_BYTES = 4 << 20;

  /** Adds the end of a server log. */
  public void addServerLog(Path file) throws IOException {
    addServerLog(tail(file));
  }

  private void addServerLog(Stream<String> lines) {
    diagnosis.attach("server.log", lines.flatMap(new LogRedactor()::server).toList());
  }

  /** Adds the end of a systemd service's log, if it is readable. */
  public void addJournal(String service) {
    ProcessBuilder command =
        new ProcessBuilder(
                "journalctl",
                "--unit",
                service,
                "--lines",
                "10000",
                "--output",
                "cat",
                "--no-pager")
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (InputStream output = command.start().getInputStream()) {
      addServerLog(lines(output));
    } catch (IOException e) {
      diagnosis.attach("server.log", List.of("The journal is not readable."));
    }
  }

  /** Adds the end of the embedded database's log, if it is readable. */
  public void addPostgresLog(Path dataFolder) throws IOException {
    Path file = dataFolder.resolve("postgres/postgres.log");
    if (Files.isReadable(file)) {
      diagnosis.attach("postgres.log", tail(file).flatMap(LogRedactor::postgres).toList());
    }
  }

  private static Stream<String> tail(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(Files.size(file) - MAX_LOG_BYTES);
      return lines(in);
    }
  }

  private static Stream<String> lines(InputStream in) throws IOException {
    return new String(in.readNBytes(MAX_LOG_BYTES), StandardCharsets.UTF_8).lines();
  }

  /** Never replaces a file, and leaves none after a failure. */
  public void write(Path file) throws IOException {
    diagnosis.attach("report.txt", List.of(diagnosis.report(false)));
    diagnosis.attach(
        "system.txt",
        List.of(
            "Kodama " + Version.text() + " (commit " + Version.commit() + ")",
            "Java " + Runtime.version(),
            Stream.of("os.name", "os.version", "os.arch")
                .map(System::getProperty)
                .collect(Collectors.joining(" ")),
            Runtime.getRuntime().availableProcessors() + " processors"));
    OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
    try (out;
        ZipOutputStream zip = new ZipOutputStream(out)) {
      for (Map.Entry<String, String> attachment : diagnosis.attachments().entrySet()) {
        zip.putNextEntry(new ZipEntry(attachment.getKey()));
        zip.write(attachment.getValue().getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      Files.deleteIfExists(file);
      throw e;
    }
  }
}
