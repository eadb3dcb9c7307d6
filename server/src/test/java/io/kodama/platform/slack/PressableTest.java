package io.kodama.platform.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class PressableTest {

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
  void shouldFindWhatCallsItsProgramByIdsThatDiffer() throws JsonProcessingException {
    assertThat(Pressable.of(new ObjectMapper().readTree(MESSAGE)))
        .containsExactly(
            new Pressable("take", "Take it", "primary"),
            new Pressable("db1", "Later", ""),
            new Pressable("chess", "Chess", ""),
            new Pressable("game", "Maze", "danger"));
  }
}
