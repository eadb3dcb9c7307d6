package io.kodama.platform.slack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class SlackButtonTest {

  private static final String MESSAGE =
      """
      {"blocks": [
        {"type": "section", "text": {"type": "mrkdwn", "text": "Disk full"}},
        {"type": "actions", "elements": [
          {"type": "button", "action_id": "take", "value": "db1", "style": "primary",
            "text": {"type": "plain_text", "text": "Take it"}},
          {"type": "button", "value": "db1", "text": {"type": "plain_text", "text": "Later"}},
          {"type": "button", "url": "https://grafana.example/", "text": {"text": "Look"}},
          {"type": "datepicker", "action_id": "day"}]}],
       "attachments": [{"actions": [
          {"type": "button", "name": "game", "value": "chess", "text": "Chess"},
          {"type": "button", "name": "game", "value": "db1", "text": "Maze", "style": "danger"}]}]}""";

  @Test
  void shouldFindPressedButtonWhoseFieldsAreTooLongOrRepeated() throws JsonProcessingException {
    String block =
        """
    {"block_id": "%s", "accessory": {"type": "button", "action_id": "%s", "text": {"text": "Go"}}}""";
    String action = "a".repeat(200);
    var message =
        new ObjectMapper()
            .readTree(
                "{\"blocks\": [%s, %s]}"
                    .formatted(block.formatted("one", action), block.formatted("two", action)));

    assertThat(SlackButton.toButtons(message))
        .map(button -> SlackButton.findPressed(message, button.id()).orElseThrow())
        .extracting(SlackButton::blockId, button -> button.element().path("action_id").asText())
        .containsExactly(tuple("one", action), tuple("two", action));
  }

  @Test
  void shouldFindInteractiveButtonsWithDistinctIds() throws JsonProcessingException {
    assertThat(SlackButton.findAll(new ObjectMapper().readTree(MESSAGE)))
        .extracting(SlackButton::id, SlackButton::label, SlackButton::style)
        .containsExactly(
            tuple("take", "Take it", "primary"),
            tuple("db1", "Later", ""),
            tuple("chess", "Chess", ""),
            tuple("game", "Maze", "danger"));
  }
}
