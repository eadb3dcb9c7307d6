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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's handle to a running {@link WorkerMain}.
 *
 * @param folder its temporary directory, which is deleted with the process
 */
record WorkerProcess(Process process, Path folder) {

  private static final Logger LOG = LoggerFactory.getLogger(WorkerProcess.class);

  /**
   * The environment variables passed to a process that parses untrusted files. Others may contain
   * passwords.
   */
  private static final Set<String> ENVIRONMENT = Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE");

  /** Starts the process with a small heap. Images that need more get no thumbnail. */
  static WorkerProcess start(List<String> decoders, boolean isTextOnly) throws IOException {
    Path folder = Files.createTempDirectory("kodama-previews");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.awt.headless=true",
                "-Djava.io.tmpdir=" + folder,
                "-Dpdfbox.fontcache=" + folder,
                "-D" + WorkerMain.TEXT_ONLY + "=" + isTextOnly,
                "-cp",
                classPath(),
                WorkerMain.class.getName()));
    command.addAll(decoders);
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().keySet().retainAll(ENVIRONMENT);
    try {
      return new WorkerProcess(builder.start(), folder);
    } catch (IOException e) {
      Files.delete(folder);
      throw e;
    }
  }

  /** Returns the server's code, followed by the class path of this process. */
  private static String classPath() {
    return ServerCode.path() + File.pathSeparator + System.getProperty("java.class.path");
  }

  boolean isAlive() {
    return process.isAlive();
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

  /** See {@link FileWorker#extractText}. */
  DocumentText extractText(Path file, DocumentFormat format, DocumentText text) throws IOException {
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
      return text;
    } catch (IllegalArgumentException e) {
      kill();
      throw new IOException("the worker process returned invalid text", e);
    }
  }

  /** Kills the process and its descendants immediately. */
  void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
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
