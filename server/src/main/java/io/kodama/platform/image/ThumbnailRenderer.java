package io.kodama.platform.image;

import io.kodama.platform.image.ExternalImageDecoder.DecodeFailedException;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import javax.imageio.ImageIO;

/**
 * Renders thumbnails of images and of the first page of PDFs. A malicious file can exhaust time and
 * memory, so only the process of {@code platform.fileworker} may create an instance.
 */
public final class ThumbnailRenderer {

  /** In pixels: for a conversation on a phone, and for a typical window. */
  public static final List<Integer> WIDTHS = List.of(360, 1280);

  static final int MAX_WIDTH = 1280;

  private static final int MAX_REENCODED_SIDE = 1600;
  private static final int MAX_LOSSLESS_BYTES = 1024 * 1024;

  private final ExternalImageDecoder decoder;

  /**
   * @param size that of the decoded image; empty if the file is unreadable
   * @param warning why an external decoder failed, or an empty string
   */
  public record Result(Optional<ImageSize> size, String warning) {}

  /**
   * @param decoders the names of external decoders for formats that Java cannot read
   */
  public ThumbnailRenderer(List<String> decoders) {
    this.decoder = new ExternalImageDecoder(decoders);
  }

  /** Loads the classes that every photo needs while the first one is still being uploaded. */
  public static void warmUp() throws IOException {
    ByteBuffer jpeg = RgbImage.of(new BufferedImage(16, 16, BufferedImage.TYPE_3BYTE_BGR)).toJpeg();
    byte[] bytes = new byte[jpeg.remaining()];
    jpeg.get(bytes);
    ImageIO.read(new ByteArrayInputStream(bytes));
  }

  /**
   * @param targets the existing output files by width, widest first
   */
  public Result render(Path source, SequencedMap<Integer, Path> targets) throws IOException {
    RgbImage pixels;
    try {
      pixels = read(source).orElse(null);
    } catch (DecodeFailedException e) {
      return new Result(Optional.empty(), String.valueOf(e.getMessage()));
    }
    if (pixels == null) {
      return new Result(Optional.empty(), "");
    }
    ImageSize size = new ImageSize(pixels.width(), pixels.height());
    for (var target : targets.entrySet()) {
      pixels = pixels.scaleToWidth(target.getKey());
      write(JpegChecksum.addTo(pixels.toJpeg()), target.getValue());
    }
    return new Result(Optional.of(size), "");
  }

  /** An image that has too many pixels, or that would grow to a large PNG, becomes a JPEG. */
  public boolean reencode(Path source, Path target) throws IOException {
    byte[] original = Files.readAllBytes(source);
    var processor = new EmojiImageProcessor(MAX_REENCODED_SIDE, MAX_REENCODED_SIDE);
    if (processor.process(original) instanceof EmojiImageProcessor.Outcome.Processed copy
        && copy.bytes().remaining() <= Math.max(MAX_LOSSLESS_BYTES, original.length)) {
      write(copy.bytes(), target);
      return true;
    }
    Optional<RgbImage> pixels = read(source);
    if (pixels.isPresent()) {
      write(pixels.get().scaleToWidth(MAX_WIDTH).toJpeg(), target);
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
