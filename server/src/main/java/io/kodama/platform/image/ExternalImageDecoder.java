package io.kodama.platform.image;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs an external program to convert HEIC and AVIF photos, which Java cannot read, to JPEG. The
 * program is started without a shell, with the input and output file as arguments, and with limits
 * on memory, time and output size. It is not run if Linux cannot enforce these limits.
 */
final class ExternalImageDecoder {

  /** The brands of ISO 23008-12 and related formats, which follow the first 8 bytes. */
  private static final Set<String> BRANDS =
      Set.of("heic", "heix", "heim", "heis", "hevc", "hevx", "mif1", "msf1", "avif", "avis");

  /** Applies only if the server has died. Its own timeout is shorter, and causes a retry. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Enough for 50 million pixels. */
  private static final List<String> RESOURCE_LIMITS =
      List.of("prlimit", "--as=2000000000", "--cpu=16", "--fsize=100000000", "--core=0");

  /**
   * The file that libheif writes for a single image, and for the first of several. Depth and gain
   * maps, which version 1.12 writes too, have longer names.
   */
  private static final List<String> IMAGES = List.of("picture.jpg", "picture-1.jpg");

  private static final int MAX_ERROR_BYTES = 500;

  private static final File DEV_NULL = new File("/dev/null");

  private final List<String> names;

  /**
   * @param names the candidate programs; the first one installed is used
   */
  ExternalImageDecoder(List<String> names) {
    this.names = List.copyOf(names);
  }

  static boolean supports(byte[] head) {
    String text = new String(head, 0, Math.min(12, head.length), StandardCharsets.ISO_8859_1);
    return text.startsWith("ftyp", 4) && BRANDS.contains(text.substring(8));
  }

  /**
   * Thrown when the program wrote no image. The message contains its output, for the server log.
   */
  static final class DecodeFailedException extends IOException {

    private static final long serialVersionUID = 1L;

    DecodeFailedException(String message) {
      super(message);
    }
  }

  /**
   * Returns the upright image, or nothing if no program is installed.
   *
   * @throws DecodeFailedException if the program cannot decode the file
   */
  Optional<RgbImage> read(Path file) throws IOException {
    Optional<Path> program = names.stream().flatMap(ExternalImageDecoder::find).findFirst();
    if (program.isEmpty()) {
      return Optional.empty();
    }
    Path folder = Files.createTempDirectory("decoded");
    try {
      Path errors = folder.resolve("errors.txt");
      String outcome = run(program.get(), file, folder.resolve(IMAGES.getFirst()), errors);
      Optional<Path> image = IMAGES.stream().map(folder::resolve).filter(Files::exists).findFirst();
      if (image.isEmpty()) {
        throw new DecodeFailedException(
            "%s %s: %s. Photos from iOS 18 and later need libheif 1.18 or newer."
                .formatted(program.get(), outcome, errorSummary(errors)));
      }
      return ThumbnailSourceReader.read(image.get(), ImageFormat.JPEG, ExifOrientation.UPRIGHT);
    } finally {
      for (Path written : list(folder)) {
        Files.delete(written);
      }
      Files.delete(folder);
    }
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  private static Stream<Path> find(String name) {
    String folders = name.contains("/") ? "" : System.getenv().getOrDefault("PATH", "");
    return Arrays.stream(folders.split(File.pathSeparator))
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable);
  }

  /** Returns the start of the error output as one line, because it may quote an uploaded file. */
  private static String errorSummary(Path errors) throws IOException {
    try (InputStream in = Files.newInputStream(errors)) {
      String text = new String(in.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
      return text.isBlank() ? "no message" : text.replaceAll("\\p{Cc}+", " ").strip();
    }
  }

  /** Runs the program and returns a description of how it ended. */
  private static String run(Path program, Path source, Path target, Path errors)
      throws IOException {
    Process process =
        new ProcessBuilder(
                Stream.concat(
                        RESOURCE_LIMITS.stream(),
                        Stream.of(program, source.toAbsolutePath(), target).map(Path::toString))
                    .toList())
            .redirectInput(DEV_NULL)
            .redirectOutput(Redirect.DISCARD)
            .redirectError(errors.toFile())
            .start();
    try {
      return process.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          ? "exited with status " + process.exitValue()
          : "timed out";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "was interrupted";
    } finally {
      process.destroyForcibly();
    }
  }
}
