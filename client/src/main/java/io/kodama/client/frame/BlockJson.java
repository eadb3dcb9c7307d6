package io.kodama.client.frame;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads blocks with data binding, which is loaded only for the first message that has any. */
final class BlockJson {

  private static final ObjectMapper JSON = new ObjectMapper();

  private BlockJson() {}

  /** Returns no blocks if they are malformed, so that the message is shown by its content. */
  static List<Block> read(String json) {
    try {
      List<Block> blocks = JSON.readerForListOf(Block.class).readValue(json);
      return blocks == null || blocks.contains(null) ? List.of() : List.copyOf(blocks);
    } catch (JsonProcessingException e) {
      return List.of();
    }
  }

  /** The wire format omits empty lists. */
  static <T> List<T> copy(@Nullable List<T> list) {
    return list == null ? List.of() : List.copyOf(list);
  }
}
