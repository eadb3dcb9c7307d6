package io.kodama.feature.slack.views;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.Fuzz;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.platform.runtime.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class ViewFieldsTest {
  private static ObjectNode modal(String title) {
    ObjectNode view = SlackJson.object().put("type", "modal");
    view.putArray("blocks");
    view.putObject("title").put("text", title);
    return view;
  }

  private static String error(JsonNode view) {
    return catchThrowableOfType(SlackException.class, () -> ViewFields.read(view, false))
        .toJson()
        .toString();
  }

  @Test
  void shouldEnforceLimits() {
    assertThat(
            ViewFields.read(modal("🌲".repeat(24)).putNull("submit").put("id", "V1"), false)
                .has("id"))
        .isFalse();
    assertThat(error(modal("a".repeat(25)))).contains("invalid_arguments", "/view/title/text");
    assertThat(error(modal("a").without("title"))).contains("/view/title");
    assertThat(error(modal("a").put("type", "home"))).contains("/view/type");
    assertThat(error(modal("a").put("private_metadata", "a".repeat(3_001))))
        .contains("/view/private_metadata");
    assertThat(error(modal("a".repeat(250_000)))).contains("view_too_large");
  }

  @Test
  void shouldCountAnIdAsElevenCharacters() {
    String voters = "U0123456789AB,".repeat(250);

    assertThat(
            ViewFields.read(modal("a").put("private_metadata", voters), false)
                .get("private_metadata")
                .asText())
        .isEqualTo(voters);
    assertThat(error(modal("a").put("private_metadata", voters + "a")))
        .contains("/view/private_metadata");
  }

  @Test
  void shouldRejectAnyFieldOrAcceptItsOwnResult() {
    List<String> names =
        List.of(
            "type",
            "blocks",
            "title",
            "submit",
            "close",
            "callback_id",
            "external_id",
            "clear_on_close");
    List<String> values =
        List.of("null", "1", "true", "\"\"", "[]", "{}", "{\"text\":[]}", "{\"text\":1}");
    Fuzz.forEachSeed(
        random -> {
          JsonNode view =
              modal("a")
                  .set(Fuzz.pick(random, names), Json.JSON.readTree(Fuzz.pick(random, values)));
          ObjectNode fields;
          try {
            fields = ViewFields.read(view, false);
          } catch (SlackException e) {
            assertThat(e.error()).isEqualTo("invalid_arguments");
            return;
          }
          assertThat(ViewFields.read(fields, false)).isEqualTo(fields);
        });
  }
}
