package io.kodama.core.delivery.redis;

import io.kodama.model.Attachment;
import io.kodama.model.Attachment.Dimensions;
import io.kodama.model.FileId;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes a message's attachments in an {@link MessageExtensionCodec}. An absent value is written
 * as 0.
 */
final class AttachmentWireCodec {

  private AttachmentWireCodec() {}

  static void write(WireWriter out, List<Attachment> files) {
    out.varint(files.size());
    for (Attachment file : files) {
      Dimensions shape = file.shape();
      out.fixed(file.fileId().value())
          .text(file.name())
          .text(file.contentType())
          .varint(file.size())
          .varint(shape == null ? 0 : shape.width())
          .varint(shape == null ? 0 : shape.height())
          .varint(file.durationMs() == null ? 0 : file.durationMs())
          .varint(file.previews().size());
      file.previews().forEach(out::varint);
    }
  }

  static List<Attachment> read(WireReader in) {
    List<Attachment> files = new ArrayList<>();
    for (long remaining = in.varint(); remaining > 0; remaining--) {
      FileId id = new FileId(in.fixed());
      String name = in.text();
      String type = in.text();
      long size = in.varint();
      int width = (int) in.varint();
      int height = (int) in.varint();
      long duration = in.varint();
      List<Integer> previews = new ArrayList<>();
      for (long more = in.varint(); more > 0; more--) {
        previews.add((int) in.varint());
      }
      files.add(
          new Attachment(
              id,
              name,
              type,
              size,
              width > 0 ? new Dimensions(width, height) : null,
              duration == 0 ? null : duration,
              List.copyOf(previews)));
    }
    return List.copyOf(files);
  }
}
