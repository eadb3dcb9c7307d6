package io.kodama.platform.fileworker;

import io.kodama.platform.document.DocumentFormat;
import io.kodama.platform.document.DocumentText;
import io.kodama.platform.image.ImageSize;
import io.kodama.platform.runtime.ServerCode;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's handle to a running {@link WorkerMain}.
 *
 * @param folder its temporary directory, which is deleted with the process
 */
record WorkerProcess(Process process, Kind kind, Path folder) {

  /**
   * @param decoders programs that convert HEIC or AVIF to JPEG; the first one installed is used
   * @param isTextOnly whether the process only extracts text. It then loads no system fonts.
   */
  record Kind(List<String> decoders, boolean isTextOnly) {}

  private static final Logger LOG = LoggerFactory.getLogger(WorkerProcess.class);

  /**
   * The environment variables passed to a process that parses untrusted files. Others may contain
   * passwords.
   */
  private static final Set<String> ENVIRONMENT = Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE");

  /** A process that waits for a network file system does not end at once. */
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);

  private static final Pattern ANONYMOUS_KIB = Pattern.compile("RssAnon:\\s*(\\d+)");

  static WorkerProcess start(Kind kind, long heapBytes) throws IOException {
    Path folder = Files.createTempDirectory("kodama-previews");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + (heapBytes >> 20) + "m",
                // The heap grows only as needed, and nearly all of it can hold one large array.
                "-Xms24m",
                "-Xmn12m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.awt.headless=true",
                "-Djava.io.tmpdir=" + folder,
                "-Dpdfbox.fontcache=" + folder,
                "-D" + WorkerMain.TEXT_ONLY + "=" + kind.isTextOnly(),
                "-D" + WorkerMain.SERVER_PID + "=" + ProcessHandle.current().pid(),
                "-cp",
                classPath(),
                WorkerMain.class.getName()));
    command.addAll(kind.decoders());
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().keySet().retainAll(ENVIRONMENT);
    try {
      Process process = builder.start();
      offerToOomKiller(process);
      return new WorkerProcess(process, kind, folder);
    } catch (IOException e) {
      Files.delete(folder);
      throw e;
    }
  }

  /** If the memory runs out, Linux then kills this process instead of the server. */
  private static void offerToOomKiller(Process process) {
    try {
      Files.writeString(Path.of("/proc/" + process.pid(), "oom_score_adj"), "1000");
    } catch (IOException e) {
      LOG.debug("Failed to set the OOM score of the file worker: {}", e.toString());
    }
  }

  /** Returns the server's code, the class path of this process, and the document parsers. */
  private static String classPath() {
    return String.join(
        File.pathSeparator,
        ServerCode.path().toString(),
        System.getProperty("java.class.path"),
        ServerCode.path().resolveSibling("lib/worker") + File.separator + "*");
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Returns the memory of the process and its decoder that the kernel cannot reclaim. */
  long residentBytes() {
    Stream<ProcessHandle> decoders =
        kind.decoders().isEmpty() ? Stream.empty() : process.descendants();
    return residentBytes(process.toHandle())
        + decoders.mapToLong(WorkerProcess::residentBytes).sum();
  }

  private static long residentBytes(ProcessHandle process) {
    try {
      Matcher line =
          ANONYMOUS_KIB.matcher(Files.readString(Path.of("/proc/" + process.pid(), "status")));
      return line.find() ? Long.parseLong(line.group(1)) << 10 : 0;
    } catch (IOException e) {
      return 0; // the process has ended, or the system is not Linux
    }
  }

  /** See {@link FileWorker#generateThumbnails}. */
  Optional<ImageSize> generateThumbnails(Path image, SequencedMap<Integer, Path> targets)
      throws IOException {
    DataOutputStream out = new DataOutputStream(process.getOutputStream());
    out.writeByte(WorkerMain.THUMBNAILS);
    out.writeUTF(image.toString());
    for (var target : targets.entrySet()) {
      out.writeInt(target.getKey());
      out.writeUTF(target.getValue().toString());
    }
    out.writeInt(0);
    out.flush();
    DataInputStream in = new DataInputStream(process.getInputStream());
    String warning = in.readUTF();
    if (!warning.isEmpty()) {
      LOG.warn("Failed to generate a thumbnail for a HEIC or AVIF image: {}", warning);
    }
    ImageSize size = new ImageSize(in.readInt(), in.readInt());
    return size.width() > 0 ? Optional.of(size) : Optional.empty();
  }

  /** See {@link FileWorker#reencode}. */
  boolean reencode(Path image, Path target) throws IOException {
    DataOutputStream out = new DataOutputStream(process.getOutputStream());
    out.writeByte(WorkerMain.REENCODE);
    out.writeUTF(image.toString());
    out.writeUTF(target.toString());
    out.flush();
    return new DataInputStream(process.getInputStream()).readBoolean();
  }

  /** Adds the passages to {@code text}. Returns false if the parser failed before the end. */
  boolean extractText(Path file, DocumentFormat format, DocumentText text) throws IOException {
    DataOutputStream out = new DataOutputStream(process.getOutputStream());
    out.writeByte(WorkerMain.TEXT);
    out.writeUTF(format.name());
    out.writeUTF(file.toString());
    out.flush();
    DataInputStream in = new DataInputStream(process.getInputStream());
    try {
      for (int page = in.readInt(); page != WorkerMain.END_OF_TEXT; page = in.readInt()) {
        text.add(page, in.readUTF());
      }
      return in.readBoolean();
    } catch (IllegalArgumentException e) {
      kill();
      throw new IOException("the worker process returned invalid text", e);
    }
  }

  /** Kills the process and its descendants. Its memory is free when this returns. */
  void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    try {
      process.destroyForcibly().waitFor(EXIT_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!Files.isDirectory(folder)) {
      return; // already killed
    }
    try (Stream<Path> written = Files.walk(folder)) {
      for (Path path : written.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.debug("Failed to delete the file worker's temporary files: {}", e.toString());
    }
  }
}
