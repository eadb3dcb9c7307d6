package io.kodama.core.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.Draft;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageProperties;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fails if a draft can carry something that no release is declared for. */
class DraftFieldTest {

  /** Never extend an entry: released workers do not know the addition. Add a {@link DraftField}. */
  private static String shape(DraftField field) {
    return switch (field) {
      case PLACEMENT -> "placement(quoteSeq threadSeq inRoom quiet)";
      case FILES -> "fileIds";
      case BUTTONS -> "buttons(id label style(PRIMARY DANGER))";
      case POLL -> "poll(options(text count userIds mine) multiple anonymous closed)";
      case CONFIRMATION -> "confirmations(count mine)";
      case FORWARD ->
          "forwarded(timestamp content files(fileId name contentType size shape(width height) durationMs previews) userId roomId seq)";
      case STREAM -> "stream(Open() Ended(rev interrupted))";
      case SLACK_SOURCE -> "source linksRemoved";
      case BLOCKS -> "blocks";
      case DATA -> "data";
    };
  }

  private static final String SINCE_FIRST_RELEASE =
      "roomId userId clientId messageType content acceptedAt origin(gatewayId connectionId)";
  private static final String GATED_BY_SCHEDULED_MESSAGES = "keepsThreadUnread";
  private static final String NEVER_IN_THE_INGEST_LOG =
      "imported groupMentions(from to groupId) links(url title description site imageUrl) call(durationSeconds userIds missed)";

  @Test
  void shouldDeclareTheReleaseOfEveryProperty() {
    String declared =
        String.join(
            " ",
            SINCE_FIRST_RELEASE,
            GATED_BY_SCHEDULED_MESSAGES,
            NEVER_IN_THE_INGEST_LOG,
            Stream.of(DraftField.values())
                .map(DraftFieldTest::shape)
                .collect(Collectors.joining(" ")));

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
