package io.kodama.client.frame;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of the layout of a message or view. The type decides which components are set. Show an
 * unknown type as {@code unsupported}.
 *
 * @param type {@code header}, {@code divider}, {@code section}, {@code context}, {@code actions},
 *     {@code image}, {@code input}, {@code table}, {@code attachment} or {@code unsupported}
 * @param fields texts of a section, in two columns
 * @param elements the content of {@code context} and {@code actions}
 * @param element the content of {@code image} and {@code input}
 * @param rows the first one is the header
 * @param color of an attachment, as {@code #rrggbb}
 * @param blocks the content of an attachment
 * @param name Slack's type of an unsupported block
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Block(
    String type,
    @Nullable Text text,
    List<Text> fields,
    @Nullable BlockElement accessory,
    List<BlockElement> elements,
    @Nullable BlockElement element,
    @Nullable String label,
    @Nullable String hint,
    boolean optional,
    List<List<Text>> rows,
    @Nullable String color,
    List<Block> blocks,
    @Nullable String name) {

  public Block {
    fields = BlockJson.copy(fields);
    elements = BlockJson.copy(elements);
    rows = BlockJson.copy(rows).stream().map(List::copyOf).toList();
    blocks = BlockJson.copy(blocks);
  }

  /** Markdown, or a text to show literally. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public record Text(@JsonInclude String text, boolean markdown) {}
}
