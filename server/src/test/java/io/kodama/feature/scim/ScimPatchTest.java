package io.kodama.feature.scim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.Fuzz;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScimPatchTest {
  private static JsonNode json(String text) {
    return ScimJson.parse(text.replace('\'', '"'));
  }

  /** Joins copies of a template, in which # stands for the number of the copy. */
  private static String numbered(String template, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> template.replace("#", Integer.toString(i)))
        .collect(Collectors.joining(","));
  }

  private static ObjectNode patch(ScimAttribute schema, String resource, String operations) {
    return ScimPatch.apply(
        schema, (ObjectNode) json(resource), json("{'Operations':[" + operations + "]}"));
  }

  @Test
  void shouldChangeALargeGroupWithOneOperationForEachMember() {
    String group = "{'members':[" + numbered("{'value':'#'}", 30_000) + "]}";
    String operations =
        numbered(
            "{'op':'remove','path':'members[value eq #]'},{'op':'add','path':'members','value':[{'value':'new#'}]}",
            5_000);
    Fuzz.runCapped(
        "members",
        () ->
            assertThat(patch(ScimSchema.GROUP, group, operations).findValuesAsText("value"))
                .hasSize(30_000)
                .startsWith("5000")
                .endsWith("new4999"));
  }

  @Test
  void shouldEditMembersLikeAnyOtherList() {
    List<String> operations =
        List.of(
            "{'op':'add','path':'@','value':['#','9']},",
            "{'op':'add','value':{'@':[{'value':#}]}},",
            "{'op':'replace','path':'@','value':'#'},",
            "{'op':'remove','path':'@'},",
            "{'op':'remove','path':'@','value':[{'value':'#'}]},",
            "{'op':'remove','path':'@[value eq #]'},",
            "{'op':'replace','path':'@[value eq #].value','value':'2'},",
            "{'op':'add','path':'@[value eq #]','value':{}},",
            "{'op':'replace','path':'@.value','value':'#'},");
    Fuzz.forEachSeed(
        random -> {
          String request =
              Pattern.compile("#")
                      .matcher(Fuzz.randomText(random, operations, 6))
                      .replaceAll(_ -> Integer.toString(random.nextInt(3)))
                  + "{'op':'add','path':'@','value':'8'}";
          assertThat(
                  patch(ScimSchema.GROUP, "{}", request.replace("@", "members"))
                      .findValuesAsText("value"))
              .hasSameElementsAs(
                  patch(ScimSchema.USER, "{}", request.replace("@", "emails"))
                      .findValuesAsText("value"));
        });
  }

  @Test
  void shouldRejectTooMuchWork() {
    String user = "{'emails':[" + numbered("'#'", 1_000) + "]}";
    for (String operations :
        List.of(
            "{'op':'add','path':'emails.display','value':'" + "x".repeat(10_000) + "'}",
            numbered("{'op':'add','path':'emails','value':'a#'}", 1_000),
            "{'op':'add','path':'emails','value':[" + numbered("{}", 1_001) + "]}",
            "{'op':'add','value':{" + numbered("'a#':1", ScimPatch.MAX_OPERATIONS + 1) + "}}")) {
      assertThatThrownBy(() -> patch(ScimSchema.USER, user, operations))
          .isInstanceOfSatisfying(ScimException.class, e -> assertThat(e.status).isEqualTo(413));
    }
  }
}
