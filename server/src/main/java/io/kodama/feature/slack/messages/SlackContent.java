package io.kodama.feature.slack.messages;

import io.kodama.model.Button;
import io.kodama.model.MessageExtras;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a Slack message in Kodama's form.
 *
 * @param source the fields that the bot sent, as JSON; null if the Markdown reproduces them
 * @param blocks see {@link MessageExtras#blocks}
 */
public record SlackContent(
    String markdown, List<Button> buttons, @Nullable String source, @Nullable String blocks) {

  /** The content of a message that has only files. */
  public static final SlackContent EMPTY = new SlackContent("", List.of(), null, null);

  public MessageExtras extras() {
    return MessageExtras.NONE.withSource(source).withBlocks(blocks);
  }
}
