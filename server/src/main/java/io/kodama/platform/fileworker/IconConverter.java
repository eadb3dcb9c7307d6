package io.kodama.platform.fileworker;

import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.capacity.OverloadException.Reason;
import io.kodama.platform.image.AvatarProcessor;
import io.kodama.platform.image.EmojiImageProcessor;
import io.kodama.platform.image.ImageFormat;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts uploaded images into avatars and custom emoji. A few kilobytes can take a hundred
 * megabytes and many seconds to decode, so a worker process converts all images but small PNG and
 * GIF files. Thread-safe; blocks.
 */
public enum IconConverter {
  /** Produces the small and the large avatar. */
  AVATAR,
  /** Produces one image. */
  EMOJI;

  private static final Logger LOG = LoggerFactory.getLogger(IconConverter.class);

  /** Bounds the memory and the time of a conversion in the server. */
  private static final int MAX_LOCAL_PIXELS = 512 * 512;

  private static final int MAX_IMAGES = 2;
  private static final int MAX_IMAGE_BYTES = 1 << 20;

  /** How a conversion ended. */
  public enum Status {
    CONVERTED,
    /** The data is not an image, has an unsupported format, or is corrupt. */
    INVALID,
    /** The image has too many pixels, or needs more memory than a worker has. */
    TOO_LARGE
  }

  /**
   * @param images empty unless the status is {@link Status#CONVERTED}
   */
  public record Result(Status status, List<ByteBuffer> images, String contentType) {
    static Result failed(Status status) {
      return new Result(status, List.of(), "");
    }
  }

  /**
   * @param user whose share of the workers the conversion uses
   * @throws OverloadException if no worker finishes in time
   */
  public Result convert(byte[] image, Object user) {
    ImageFormat format = ImageFormat.detect(image).orElse(null);
    if (format == null) {
      return Result.failed(Status.INVALID);
    }
    if (format == ImageFormat.PNG || format == ImageFormat.GIF) {
      Result local = process(image, MAX_LOCAL_PIXELS);
      if (local.status() != Status.TOO_LARGE) {
        return local;
      }
    }
    try (FileWorker worker = new FileWorker(List.of())) {
      return worker.forUser(user).call(process -> request(process.process(), image));
    } catch (WorkerMemoryException e) {
      return Result.failed(Status.TOO_LARGE);
    } catch (WorkerRun.CrashedException e) {
      return Result.failed(Status.INVALID);
    } catch (IOException e) {
      LOG.warn("Failed to convert an image: {}", e.getMessage());
      throw new OverloadException(
          Reason.FULL, "The server could not convert the image in time. Try again later.");
    }
  }

  private Result request(Process process, byte[] image) throws IOException {
    DataOutputStream out = new DataOutputStream(process.getOutputStream());
    out.writeByte(WorkerMain.ICON);
    out.writeUTF(name());
    out.writeInt(image.length);
    out.write(image);
    out.flush();
    DataInputStream in = new DataInputStream(process.getInputStream());
    Status status = Status.valueOf(in.readUTF());
    String contentType = in.readUTF();
    List<ByteBuffer> images = new ArrayList<>();
    for (int count = Math.min(in.readInt(), MAX_IMAGES); count > 0; count--) {
      byte[] bytes = new byte[Math.clamp(in.readInt(), 0, MAX_IMAGE_BYTES)];
      in.readFully(bytes);
      images.add(ByteBuffer.wrap(bytes).asReadOnlyBuffer());
    }
    return new Result(status, images, contentType);
  }

  /** Answers a {@link #request} in the worker process. */
  static void respond(DataInputStream in, DataOutputStream out) throws IOException {
    Result result = valueOf(in.readUTF()).process(in.readNBytes(in.readInt()), Integer.MAX_VALUE);
    out.writeUTF(result.status().name());
    out.writeUTF(result.contentType());
    out.writeInt(result.images().size());
    for (ByteBuffer image : result.images()) {
      byte[] bytes = new byte[image.remaining()];
      image.duplicate().get(bytes);
      out.writeInt(bytes.length);
      out.write(bytes);
    }
    out.flush();
  }

  private Result process(byte[] image, int maxPixels) {
    return this == AVATAR ? toAvatar(image, maxPixels) : toEmoji(image, maxPixels);
  }

  private static Result toAvatar(byte[] image, int maxPixels) {
    return switch (new AvatarProcessor(maxPixels).process(image)) {
      case AvatarProcessor.Outcome.Processed(ByteBuffer small, ByteBuffer large) ->
          new Result(Status.CONVERTED, List.of(small, large), "image/jpeg");
      case AvatarProcessor.Outcome.InvalidImage() -> Result.failed(Status.INVALID);
      case AvatarProcessor.Outcome.TooLarge() -> Result.failed(Status.TOO_LARGE);
    };
  }

  private static Result toEmoji(byte[] image, int maxPixels) {
    return switch (new EmojiImageProcessor(maxPixels).process(image)) {
      case EmojiImageProcessor.Outcome.Processed(ByteBuffer bytes, String type) ->
          new Result(Status.CONVERTED, List.of(bytes), type);
      case EmojiImageProcessor.Outcome.InvalidImage() -> Result.failed(Status.INVALID);
      case EmojiImageProcessor.Outcome.TooLarge() -> Result.failed(Status.TOO_LARGE);
    };
  }
}
