package io.kodama.platform.image;

import io.kodama.platform.image.ExternalImageDecoder.DecodeFailedException;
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
 * memory kills only this process. {@link ThumbnailGenerator} starts it and writes requests to its
 * standard input: the source path, then pairs of width and target path, terminated by a width of 0.
 * The response is a warning for the log (usually empty), the width and height of the decoded image
 * (0 if decoding failed), and for each target whether it was written. The process exits at the end
 * of its input.
 */
final class ThumbnailProcess {

  private final ExternalImageDecoder decoder;

  private ThumbnailProcess(ExternalImageDecoder decoder) {
    this.decoder = decoder;
  }

  /**
   * @param arguments the names of external decoders for formats that Java cannot read
   */
  public static void main(String[] arguments) throws IOException {
    ImageIO.setUseCache(false);
    ThumbnailProcess process = new ThumbnailProcess(new ExternalImageDecoder(List.of(arguments)));
    DataInputStream in = new DataInputStream(System.in);
    DataOutputStream out = new DataOutputStream(System.out);
    System.setOut(System.err); // keep library output out of the protocol stream
    warmUp();
    try {
      while (true) {
        process.handleRequest(in, out);
      }
    } catch (EOFException e) {
      // The server has exited or closed the input.
    }
  }

  /** Loads the classes that every photo needs while the first one is still being uploaded. */
  private static void warmUp() throws IOException {
    ByteBuffer jpeg = RgbImage.of(new BufferedImage(16, 16, BufferedImage.TYPE_3BYTE_BGR)).toJpeg();
    byte[] bytes = new byte[jpeg.remaining()];
    jpeg.get(bytes);
    ImageIO.read(new ByteArrayInputStream(bytes));
  }

  private void handleRequest(DataInputStream in, DataOutputStream out) throws IOException {
    Optional<RgbImage> read = Optional.empty();
    String warning = "";
    try {
      read = read(Path.of(in.readUTF()));
    } catch (DecodeFailedException e) {
      warning = String.valueOf(e.getMessage());
    }
    out.writeUTF(warning);
    out.writeInt(read.map(RgbImage::width).orElse(0));
    out.writeInt(read.map(RgbImage::height).orElse(0));
    for (int width = in.readInt(); width > 0; width = in.readInt()) {
      int maxWidth = width;
      Path target = Path.of(in.readUTF());
      // Scale from the previous result: targets are requested from widest to narrowest.
      read = read.map(pixels -> pixels.scaleToWidth(maxWidth));
      if (read.isPresent()) {
        write(JpegChecksum.addTo(read.get().toJpeg()), target);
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

  private Optional<RgbImage> read(Path file) throws DecodeFailedException {
    try {
      byte[] head = readHead(file);
      Optional<ImageFormat> format = ImageFormat.detect(head);
      if (format.isPresent()) {
        return ThumbnailSourceReader.read(file, format.get());
      }
      if (ExternalImageDecoder.supports(head)) {
        return decoder.read(file);
      }
      return PdfPageRenderer.isPdf(head) ? PdfPageRenderer.render(file) : Optional.empty();
    } catch (DecodeFailedException e) {
      throw e;
    } catch (IOException | RuntimeException | StackOverflowError e) {
      return Optional.empty(); // the file is unreadable
    }
  }

  private static byte[] readHead(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(PdfPageRenderer.SIGNATURE_WINDOW);
    }
  }
}
