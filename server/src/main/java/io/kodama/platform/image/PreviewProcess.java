package io.kodama.platform.image;

import io.kodama.platform.image.OutsideDecoder.RefusedException;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import javax.imageio.ImageIO;

/**
 * A process of its own that makes smaller pictures of those that people send. Whatever unpacks to
 * more than it has memory for ends this process and nothing else. {@link Previews} starts it, and
 * tells it by its input which file to read and where to write: a path, a width and a path, until 0.
 * It answers with a warning for the log, mostly empty, the width and height of what it read, 0
 * where that was nothing, then for each target whether it is written, and ends with its input.
 */
final class PreviewProcess {

  private final OutsideDecoder decoder;

  private PreviewProcess(OutsideDecoder decoder) {
    this.decoder = decoder;
  }

  /**
   * @param arguments names of programs for what Java does not read
   */
  public static void main(String[] arguments) throws IOException {
    ImageIO.setUseCache(false);
    PreviewProcess process = new PreviewProcess(new OutsideDecoder(List.of(arguments)));
    DataInputStream in = new DataInputStream(System.in);
    DataOutputStream out = new DataOutputStream(System.out);
    System.setOut(System.err); // whatever a library has to say
    warmUp();
    try {
      while (true) {
        process.answer(in, out);
      }
    } catch (EOFException e) {
      // The server has gone, or wants no more for now.
    }
  }

  /** Loads what every photograph needs, while the first is still on its way. */
  private static void warmUp() throws IOException {
    ByteBuffer jpeg = Pixels.of(new BufferedImage(16, 16, BufferedImage.TYPE_3BYTE_BGR)).jpeg();
    byte[] bytes = new byte[jpeg.remaining()];
    jpeg.get(bytes);
    ImageIO.read(new ByteArrayInputStream(bytes));
  }

  private void answer(DataInputStream in, DataOutputStream out) throws IOException {
    Optional<Pixels> read = Optional.empty();
    String warning = "";
    try {
      read = read(Path.of(in.readUTF()));
    } catch (RefusedException e) {
      warning = String.valueOf(e.getMessage());
    }
    out.writeUTF(warning);
    out.writeInt(read.map(Pixels::width).orElse(0));
    out.writeInt(read.map(Pixels::height).orElse(0));
    for (int width = in.readInt(); width > 0; width = in.readInt()) {
      int most = width;
      Path target = Path.of(in.readUTF());
      // From the last one made: they are asked for from the widest to the narrowest.
      read = read.map(pixels -> pixels.atMost(most));
      if (read.isPresent()) {
        write(read.get().jpeg(), target);
      }
      out.writeBoolean(read.isPresent());
    }
    out.flush();
  }

  private static void write(ByteBuffer jpeg, Path target) throws IOException {
    try (FileChannel file = FileChannel.open(target, StandardOpenOption.WRITE)) {
      while (jpeg.hasRemaining()) {
        file.write(jpeg);
      }
    }
  }

  private Optional<Pixels> read(Path file) throws RefusedException {
    try {
      byte[] beginning = beginning(file);
      Optional<Format> format = Format.of(beginning);
      if (format.isPresent()) {
        return StoredPicture.read(file, format.get());
      }
      if (OutsideDecoder.isFor(beginning)) {
        return decoder.read(file);
      }
      return PdfPage.begins(beginning) ? PdfPage.read(file) : Optional.empty();
    } catch (RefusedException e) {
      throw e;
    } catch (IOException | RuntimeException | StackOverflowError e) {
      return Optional.empty(); // it cannot be read
    }
  }

  private static byte[] beginning(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(PdfPage.MARK_WITHIN);
    }
  }
}
