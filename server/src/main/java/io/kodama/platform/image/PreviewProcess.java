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
 * A separate process that generates thumbnails of uploaded images, so that an image that exhausts
 * memory kills only this process. {@link Previews} starts it and writes requests to its standard
 * input: the source path, then pairs of width and target path, terminated by a width of 0. The
 * response is a warning for the log (usually empty), the width and height of the decoded image (0
 * if decoding failed), and for each target whether it was written. The process exits at the end of
 * its input.
 */
final class PreviewProcess {

  private final OutsideDecoder decoder;

  private PreviewProcess(OutsideDecoder decoder) {
    this.decoder = decoder;
  }

  /**
   * @param arguments the names of external decoders for formats that Java cannot read
   */
  public static void main(String[] arguments) throws IOException {
    ImageIO.setUseCache(false);
    PreviewProcess process = new PreviewProcess(new OutsideDecoder(List.of(arguments)));
    DataInputStream in = new DataInputStream(System.in);
    DataOutputStream out = new DataOutputStream(System.out);
    System.setOut(System.err); // keep library output out of the protocol stream
    warmUp();
    try {
      while (true) {
        process.answer(in, out);
      }
    } catch (EOFException e) {
      // The server has exited or closed the input.
    }
  }

  /** Loads the classes that every photo needs while the first one is still being uploaded. */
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
      // Scale from the previous result: targets are requested from widest to narrowest.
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
      return Optional.empty(); // the file is unreadable
    }
  }

  private static byte[] beginning(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(PdfPage.MARK_WITHIN);
    }
  }
}
