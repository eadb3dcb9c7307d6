package io.kodama.core.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.Draft;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageProperties;
import io.kodama.platform.version.GatedFeature;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fails if a draft can carry something that the previous release's workers do not know. */
class GatedDraftsTest {

  /** Extend this only after a release. */
  private static final String RELEASED =
      """
      roomId userId clientId messageType content acceptedAt origin(gatewayId connectionId)
      keepsThreadUnread placement(quoteSeq threadSeq inRoom quiet) fileIds
      buttons(id label style(PRIMARY DANGER)) confirmations(count mine)
      poll(options(text count userIds mine) multiple anonymous closed)
      forwarded(timestamp content files(fileId name contentType size shape(width height) durationMs previews) userId roomId seq)
      stream(Open() Ended(rev interrupted)) source linksRemoved blocks data""";

  /** The properties that each of {@link GatedDrafts#FEATURES} adds. */
  private static final Map<GatedFeature, String> GATED =
      Map.of(
          GatedDrafts.REQUESTS,
          "request(kind(TASK APPROVAL) requester assignees(userId status(OPEN DONE APPROVED DECLINED RETURNED) respondedAt) needsAll dueDate dueAt)",
          GatedDrafts.NOTES,
          "note(editor coedited)");

  private static final String NEVER_IN_THE_INGEST_LOG =
      """
      groupMentions(from to groupId) links(url title description site imageUrl) call(durationSeconds userIds missed)
      importedState(mentions(from to userId) areMentionsExact editedAt reactions(user reaction))""";

  @Test
  void shouldGateEveryNewProperty() {
    String declared =
        String.join(" ", RELEASED, NEVER_IN_THE_INGEST_LOG, String.join(" ", GATED.values()))
            .strip();

    assertThat(GatedDrafts.FEATURES.keySet()).isEqualTo(GATED.keySet());
    assertThat(components(Draft.class))
        .as("See docs/contribute/recipes.md#gate-a-feature")
        .containsExactlyInAnyOrderElementsOf(split(declared));
  }

  /** Splits at the spaces outside parentheses. */
  private static List<String> split(String shapes) {
    StringBuilder lines = new StringBuilder();
    int depth = 0;
    for (int i = 0; i < shapes.length(); i++) {
      char c = shapes.charAt(i);
      depth += c == '(' ? 1 : c == ')' ? -1 : 0;
      lines.append(c == ' ' && depth == 0 ? '\n' : c);
    }
    return lines.toString().lines().toList();
  }

  private static Stream<String> components(Class<?> type) {
    return Stream.of(type.getRecordComponents())
        .flatMap(
            part ->
                part.getType() == MessageExtras.class
                    ? components(MessageExtras.class)
                    : Stream.of(part.getName() + describe(part.getGenericType())));
  }

  private static String describe(Type generic) {
    if (generic instanceof ParameterizedType list) {
      return describe(list.getActualTypeArguments()[0]);
    }
    Class<?> type = (Class<?>) generic;
    Stream<String> parts;
    if (type.isEnum()) {
      parts = Arrays.stream(type.getEnumConstants()).map(Object::toString);
    } else if (type.isSealed()) {
      parts =
          Stream.of(type.getPermittedSubclasses()).map(one -> one.getSimpleName() + describe(one));
    } else if (type.isRecord() && !MessageProperties.isId(type)) {
      parts = components(type);
    } else {
      return "";
    }
    return parts.collect(Collectors.joining(" ", "(", ")"));
  }
}
