package io.kodama.client.frame;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A text, an image or a control in a {@link Block}. The schema {@code BlockElement} in {@code
 * openapi.yaml} describes each component.
 *
 * @param url for an image, a path on the server; for a button, the link to open
 * @param id identifies a control in an action
 * @param initial the initial value; every control's value is a list of strings
 * @param dispatch whether to send a press or a change to the bot at once
 * @param buttonId for an incoming webhook, the {@link Button} to press
 * @param source what a select offers: {@code static}, {@code users} or {@code rooms}
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record BlockElement(
    String type,
    Block.@Nullable Text text,
    @Nullable String url,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String alt,
    @Nullable String fileId,
    @Nullable String name,
    @Nullable String id,
    List<String> initial,
    @Nullable String placeholder,
    @Nullable Confirmation confirm,
    boolean dispatch,
    boolean disabled,
    boolean autofocus,
    @Nullable String label,
    @Nullable String style,
    @Nullable String accessibilityLabel,
    @Nullable String buttonId,
    List<Option> options,
    @Nullable String source,
    boolean multiple,
    @Nullable Integer maxSelected,
    List<String> roomTypes,
    boolean defaultToCurrentRoom,
    @Nullable String format,
    boolean multiline,
    @Nullable Integer minLength,
    @Nullable Integer maxLength,
    @Nullable BigDecimal min,
    @Nullable BigDecimal max,
    List<String> dispatchOn) {

  public BlockElement {
    initial = BlockJson.copy(initial);
    options = BlockJson.copy(options);
    roomTypes = BlockJson.copy(roomTypes);
    dispatchOn = BlockJson.copy(dispatchOn);
  }

  /** A choice of a control. Its value is opaque. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public record Option(
      String value,
      Block.Text text,
      Block.@Nullable Text description,
      @Nullable String group,
      @Nullable String url) {}

  /** A dialog to show before an action is sent. Use a default for an empty label. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Confirmation(
      String title,
      Block.Text text,
      String confirm,
      String deny,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean danger) {}
}
