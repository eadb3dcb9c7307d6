package io.kodama.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fills every text of every action by reflection, so that a new one cannot escape blocked words.
 */
class RoomActionTest {
  /**
   * Components that users do not read. A link's URL is part of the content, and the texts of blocks
   * are checked in their source.
   */
  private static final Set<String> HIDDEN =
      Set.of(
          "Button.id",
          "Attachment.contentType",
          "Link.url",
          "Link.imageUrl",
          "MessageExtras.blocks",
          "MessageExtras.data");

  private final Set<String> filled = new HashSet<>();

  static Class<?>[] actions() {
    return RoomAction.class.getPermittedSubclasses();
  }

  @ParameterizedTest
  @MethodSource("actions")
  void shouldListAndCheckEveryVisibleText(Class<?> type) throws Exception {
    RoomAction action = (RoomAction) fill(type, "");
    filled.removeAll(HIDDEN);

    assertThat(Set.copyOf(action.texts().toList()))
        .as("Return the text from RoomAction.texts, or list it in HIDDEN")
        .isEqualTo(filled);
    assertThat(RoomPolicy.rulesFor(action).contains(Rule.BLOCKED_WORD))
        .isEqualTo(!filled.isEmpty());
    assertThat(RoomPolicy.rulesFor(action).contains(Rule.BLOCKED_USER))
        .isEqualTo(!action.addedUsers().isEmpty());
  }

  private Object fill(Type generic, String name) throws Exception {
    if (generic instanceof ParameterizedType list) {
      return List.of(fill(list.getActualTypeArguments()[0], name));
    }
    Class<?> type = (Class<?>) generic;
    if (type.isRecord()) {
      RecordComponent[] components = type.getRecordComponents();
      List<Object> values = new ArrayList<>();
      for (RecordComponent component : components) {
        values.add(
            fill(component.getGenericType(), type.getSimpleName() + "." + component.getName()));
      }
      return type.getDeclaredConstructor(
              Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
          .newInstance(values.toArray());
    }
    return switch (type.getSimpleName()) {
      case "String" -> {
        filled.add(name);
        yield name.endsWith(".source") ? "{\"text\": \"%s\"}".formatted(name) : name;
      }
      case "boolean", "Boolean" -> true;
      case "int", "Integer" -> 1;
      case "long", "Long" -> 1L;
      case "Instant" -> Instant.EPOCH;
      case "LocalDate" -> LocalDate.EPOCH;
      default ->
          type.isEnum() ? type.getEnumConstants()[0] : fill(type.getPermittedSubclasses()[0], name);
    };
  }
}
