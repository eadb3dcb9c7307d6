package io.kodama.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Finds the properties of a message by reflection, so that tests cover a new one without being
 * edited. A property is a path such as {@code extras.poll.options.text}.
 */
public final class MessageProperties {

  /** The properties that are computed for each reader and never stored. */
  public static final String PER_READER = ".*mine";

  private final Map<String, Class<?>> types = new LinkedHashMap<>();
  private final String changed;
  private final Message message;

  private MessageProperties(String changed) {
    this.changed = changed;
    this.message = (Message) create(Message.class, "");
  }

  /** Returns a message in which no property is null or empty. */
  public static Message sample() {
    return new MessageProperties("").message;
  }

  /** Returns all properties and their types. */
  public static Map<String, Class<?>> types() {
    return new MessageProperties("").types;
  }

  /**
   * Asserts that a change of any property changes the result of a step.
   *
   * @param exempt patterns of the properties, or their parents, that the step must ignore
   */
  public static void assertKept(String name, Function<Message, ?> step, String... exempt) {
    assertKept(name, Object.class, step, exempt);
  }

  /** Like {@link #assertKept(String, Function, String...)}, for the properties of one type. */
  public static void assertKept(
      String name, Class<?> type, Function<Message, ?> step, String... exempt) {
    Object original = step.apply(sample());
    List<String> wrong = new ArrayList<>();
    types()
        .forEach(
            (path, actual) -> {
              if (type == Object.class || type == actual) {
                boolean isLost = original.equals(step.apply(new MessageProperties(path).message));
                if (isLost != matches(path, exempt)) {
                  wrong.add((isLost ? "omits " : "must omit ") + path);
                }
              }
            });
    assertThat(wrong)
        .as("%s; see docs/contribute/recipes.md#add-a-message-property", name)
        .isEmpty();
  }

  public static boolean matches(String path, String... patterns) {
    return path.matches("(" + String.join("|", patterns) + ")(\\..*)?");
  }

  /** Returns the values of each property in some messages, except null and false. */
  public static Map<String, List<Object>> values(List<Message> messages) {
    Map<String, List<Object>> values = new TreeMap<>();
    collect(messages, "", values);
    return values;
  }

  private static void collect(Object value, String path, Map<String, List<Object>> values) {
    if (value instanceof List<?> list) {
      list.forEach(item -> collect(item, path, values));
    } else if (value instanceof Record && !isId(value.getClass())) {
      boolean isCase = Arrays.stream(value.getClass().getInterfaces()).anyMatch(Class::isSealed);
      String parent = isCase ? path + "." + value.getClass().getSimpleName() : path;
      for (RecordComponent part : value.getClass().getRecordComponents()) {
        collect(
            ReflectionSupport.invokeMethod(part.getAccessor(), value), child(parent, part), values);
      }
    } else if (value != null && !value.equals(false)) {
      values.computeIfAbsent(path, _ -> new ArrayList<>()).add(value);
    }
  }

  public static boolean isId(Class<?> type) {
    return type.isRecord() && type.getSimpleName().endsWith("Id");
  }

  private static String child(String path, RecordComponent part) {
    return path.isEmpty() ? part.getName() : path + "." + part.getName();
  }

  private Object create(Type generic, String path) {
    if (generic instanceof ParameterizedType list) {
      return List.of(create(list.getActualTypeArguments()[0], path));
    }
    Class<?> type = (Class<?>) generic;
    if (type.isSealed() && type.isInterface()) {
      // Each case is a property. Unless another one is changed, the last one is used.
      List<Object> cases =
          Arrays.stream(type.getPermittedSubclasses())
              .map(one -> create(one, path + "." + one.getSimpleName()))
              .toList();
      return cases.stream()
          .filter(one -> matches(changed, path + "." + one.getClass().getSimpleName()))
          .findFirst()
          .orElse(cases.getLast());
    }
    if (!type.isRecord()) {
      types.putIfAbsent(path, type);
      return leaf(type, path);
    }
    RecordComponent[] parts = type.getRecordComponents();
    if (isId(type) || parts.length == 0) {
      types.put(path, type);
    }
    try {
      return type.getDeclaredConstructor(
              Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
          .newInstance(
              Arrays.stream(parts)
                  .map(part -> create(part.getGenericType(), isId(type) ? path : child(path, part)))
                  .toArray());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot fill " + path, e);
    }
  }

  private Object leaf(Class<?> type, String path) {
    int variant = path.equals(changed) ? 1 : 0;
    int number = 1 + variant + Math.floorMod(path.hashCode(), 30_000);
    if (type.isEnum()) {
      return type.getEnumConstants()[variant];
    }
    return switch (type.getSimpleName()) {
      case "String" -> "text" + number;
      case "int", "Integer" -> Integer.valueOf(number);
      case "long", "Long" -> Long.valueOf(number);
      case "boolean", "Boolean" -> variant == 1;
      case "Instant" -> Instant.ofEpochSecond(number);
      case "LocalDate" -> LocalDate.ofEpochDay(number);
      case "UUID" -> new UUID(1, number);
      default -> throw new AssertionError("Add a sample " + type + " for " + path);
    };
  }
}
