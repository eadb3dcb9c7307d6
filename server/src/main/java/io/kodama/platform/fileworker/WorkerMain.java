package io.kodama.platform.fileworker;

import io.kodama.platform.document.BundledFontMapper;
import io.kodama.platform.document.DocumentFormat;
import io.kodama.platform.image.ImageSize;
import io.kodama.platform.image.ThumbnailRenderer;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import javax.imageio.ImageIO;

/**
 * The entry point of the child process. {@link WorkerProcess} writes requests to its standard input
 * and reads the responses from its standard output. The process exits at the end of its input.
 */
final class WorkerMain {

  /**
   * Starts a request with a source path and pairs of width and target path, terminated by a width
   * of 0. The response is a warning for the log, which is usually empty, and the width and height
   * of the decoded image, which are 0 if decoding failed.
   */
  static final int THUMBNAILS = 0;

  /** Starts a request with a source and a target path. The response is whether it succeeded. */
  static final int REENCODE = 1;

  /**
   * Starts a request with the name of a {@link DocumentFormat} and a path. The response is pairs of
   * page number and passage, terminated by {@link #END_OF_TEXT} and whether the text is complete.
   */
  static final int TEXT = 2;

  /** Starts a request of {@link IconConverter}. */
  static final int ICON = 3;

  static final int END_OF_TEXT = -1;

  /** The system property of a process that receives only {@link #TEXT} requests. */
  static final String TEXT_ONLY = "kodama.text-only";

  /** The system property with the ID of the parent process. */
  static final String SERVER_PID = "kodama.server-pid";

  private WorkerMain() {}

  /**
   * @param arguments the names of external decoders for formats that Java cannot read
   */
  public static void main(String[] arguments) throws IOException {
    exitWithServer();
    ImageIO.setUseCache(false);
    ThumbnailRenderer renderer = new ThumbnailRenderer(List.of(arguments));
    DataInputStream in = new DataInputStream(System.in);
    DataOutputStream out = new DataOutputStream(System.out);
    System.setOut(System.err); // keep library output out of the protocol stream
    if (Boolean.getBoolean(TEXT_ONLY)) {
      BundledFontMapper.install();
    } else {
      ThumbnailRenderer.warmUp();
    }
    try {
      while (true) {
        switch (in.readByte()) {
          case TEXT ->
              extractText(DocumentFormat.valueOf(in.readUTF()), Path.of(in.readUTF()), out);
          case ICON -> IconConverter.respond(in, out);
          case REENCODE -> {
            out.writeBoolean(renderer.reencode(Path.of(in.readUTF()), Path.of(in.readUTF())));
            out.flush();
          }
          default -> renderThumbnails(renderer, in, out);
        }
      }
    } catch (EOFException e) {
      // The server has exited or closed the input.
    }
  }

  /**
   * A process that parses an endless file would never notice the end of its input. A sandbox can
   * hide the server, so its absence does not mean that it has exited.
   */
  private static void exitWithServer() {
    ProcessHandle.of(Long.parseLong(System.getProperty(SERVER_PID)))
        .ifPresent(
            server -> {
              var _ = server.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
            });
  }

  private static void renderThumbnails(
      ThumbnailRenderer renderer, DataInputStream in, DataOutputStream out) throws IOException {
    Path source = Path.of(in.readUTF());
    SequencedMap<Integer, Path> targets = new LinkedHashMap<>();
    for (int width = in.readInt(); width > 0; width = in.readInt()) {
      targets.put(width, Path.of(in.readUTF()));
    }
    ThumbnailRenderer.Result result = renderer.render(source, targets);
    out.writeUTF(result.warning());
    out.writeInt(result.size().map(ImageSize::width).orElse(0));
    out.writeInt(result.size().map(ImageSize::height).orElse(0));
    out.flush();
  }

  /** Flushes each passage, so that the server keeps it if this process is killed. */
  private static void extractText(DocumentFormat format, Path file, DataOutputStream out)
      throws IOException {
    boolean isComplete =
        format.extract(
            file,
            (page, passage) -> {
              try {
                out.writeInt(page);
                out.writeUTF(passage);
                out.flush();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    out.writeInt(END_OF_TEXT);
    out.writeBoolean(isComplete);
    out.flush();
  }
}
