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
 * standard input: {@link #THUMBNAILS}, the source path, then pairs of width and target path,
 * terminated by a width of 0. The response is a warning for the log (usually empty), the width and
 * height of the decoded image (0 if decoding failed), and for each target whether it was written.
 * The process exits at the end of its input.
 */
final class ThumbnailProcess {

  static final int THUMBNAILS = 0;

  /** Starts a request with a source and a target path. The response is whether it succeeded. */
  static final int REENCODE = 1;

  private static final int MAX_REENCODED_SIDE = 1600;
  private static final int MAX_LOSSLESS_BYTES = 1024 * 1024;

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
        if (in.readByte() == REENCODE) {
          out.writeBoolean(process.reencode(Path.of(in.readUTF()), Path.of(in.readUTF())));
          out.flush();
        } else {
          process.handleRequest(in, out);
        }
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

  /** An image that has too many pixels, or that would grow to a large PNG, becomes a JPEG. */
  private boolean reencode(Path source, Path target) throws IOException {
    byte[] original = Files.readAllBytes(source);
    var processor = new EmojiImageProcessor(MAX_REENCODED_SIDE, MAX_REENCODED_SIDE);
    if (processor.process(original) instanceof EmojiImageProcessor.Outcome.Processed copy
        && copy.bytes().remaining() <= Math.max(MAX_LOSSLESS_BYTES, original.length)) {
      write(copy.bytes(), target);
      return true;
    }
    Optional<RgbImage> pixels = read(source);
    if (pixels.isPresent()) {
      write(pixels.get().scaleToWidth(ThumbnailGenerator.MAX_WIDTH).toJpeg(), target);
    }
    return pixels.isPresent();
  }

  private static void write(ByteBuffer image, Path target) throws IOException {
    try (FileChannel file = FileChannel.open(target, StandardOpenOption.WRITE)) {
      while (image.hasRemaining()) {
        file.write(image);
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
