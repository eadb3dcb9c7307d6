package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the blocks of a message or view against {@link BlockKitRules}. Thread-safe. */
public final class BlockKitValidator {

  private static final int MAX_PROBLEMS = 10;
  private static final JsonRule ATTACHMENTS =
      JsonRule.array(
          0, 100, JsonRule.ANY.optional("blocks", BlockKitRules.blocks(Surface.MESSAGE.maxBlocks)));

  private BlockKitValidator() {}

  /**
   * The reason why Slack would refuse a message or view.
   *
   * @param error Slack's error code
   * @param problems the first violations, each with its JSON pointer
   */
  public record Rejection(String error, List<String> problems) {}

  /** Returns empty if the blocks are valid. */
  public static Optional<Rejection> check(Surface surface, JsonNode parent) {
    JsonRule blocks = JsonRule.ANY.optional("blocks", BlockKitRules.blocks(surface.maxBlocks));

    JsonNode attachments = parent.path("attachments");
    return apply(blocks, parent, surface.pointer, "invalid_blocks")
        .or(
            () ->
                attachments.isArray()
                    ? apply(ATTACHMENTS, attachments, "/attachments", "invalid_attachments")
                    : Optional.empty());
  }

  private static Optional<Rejection> apply(
      JsonRule rule, JsonNode value, String root, String error) {
    List<String> problems = new ArrayList<>();
    rule.check(
        value,
        root,
        (problem, pointer) -> {
          String text = problem + " [json-pointer:" + pointer + "]";
          if (problems.size() < MAX_PROBLEMS && !problems.contains(text)) {
            problems.add(text);
          }
        });
    return problems.isEmpty() ? Optional.empty() : Optional.of(new Rejection(error, problems));
  }
}
