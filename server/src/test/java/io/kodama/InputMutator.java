package io.kodama;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Mutates valid inputs for fuzzing. All randomness comes from the caller. */
public final class InputMutator {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** Strings that are known to break servers. */
  private static final List<String> HOSTILE_TEXTS =
      List.of(
          "",
          " ",
          "0",
          "-1",
          "1e999",
          "007",
          "NaN",
          "null",
          "true",
          "9223372036854775807",
          "9223372036854775808",
          "\u0000",
          "\ud800",
          "a\u0301\u200b\u202e",
          "🌸".repeat(4001),
          "x".repeat(70_000),
          "../../etc/passwd",
          "%00%ff%zz",
          "' OR 1=1 --",
          "'; DROP TABLE messages; --",
          "${jndi:ldap://127.0.0.1/x}",
          "<script>alert(1)</script>",
          "\r\nSet-Cookie: a=b",
          "00000000-0000-0000-0000-000000000000",
          "direct",
          "deleted");

  private static final long[] BOUNDARY_NUMBERS = {
    0, -1, 1, 255, 65_536, Integer.MAX_VALUE, Integer.MIN_VALUE, Long.MAX_VALUE, Long.MIN_VALUE
  };

  private InputMutator() {}

  public static String hostileText(Random random) {
    return HOSTILE_TEXTS.get(random.nextInt(HOSTILE_TEXTS.size()));
  }

  /**
   * Returns a document with one to three values, fields or bytes changed. The result is often
   * invalid JSON.
   */
  public static byte[] mutateJson(Random random, String document) {
    try {
      JsonNode root = JSON.readTree(document);
      for (int i = random.nextInt(3); i >= 0; i--) {
        mutateNode(random, root);
      }
      byte[] written = JSON.writeValueAsBytes(root);
      return random.nextInt(4) == 0 ? mutateBytes(random, written) : written;
    } catch (JsonProcessingException e) {
      // A lone surrogate cannot be written as UTF-8.
      return mutateBytes(random, document.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static void mutateNode(Random random, JsonNode root) {
    List<JsonNode> containers = new ArrayList<>();
    collect(root, containers);
    if (containers.isEmpty()) {
      return;
    }
    switch (containers.get(random.nextInt(containers.size()))) {
      case ObjectNode object -> {
        List<String> names = new ArrayList<>();
        object.fieldNames().forEachRemaining(names::add);
        String name = names.isEmpty() ? "type" : names.get(random.nextInt(names.size()));
        switch (random.nextInt(5)) {
          case 0 -> object.remove(name);
          case 1 -> object.set(hostileText(random), value(random, 0));
          default -> object.set(name, value(random, 0));
        }
      }
      case ArrayNode array -> {
        for (int i = random.nextInt(3); i >= 0; i--) {
          array.add(value(random, 0));
        }
      }
      default -> {}
    }
  }

  private static void collect(JsonNode node, List<JsonNode> containers) {
    if (node.isContainerNode()) {
      containers.add(node);
      node.forEach(child -> collect(child, containers));
    }
  }

  private static JsonNode value(Random random, int depth) {
    return switch (random.nextInt(depth > 20 ? 4 : 7)) {
      case 0 -> NODES.nullNode();
      case 1 -> NODES.booleanNode(random.nextBoolean());
      case 2 -> NODES.numberNode(BOUNDARY_NUMBERS[random.nextInt(BOUNDARY_NUMBERS.length)]);
      case 3 -> NODES.numberNode(random.nextGaussian() * 1e300);
      case 4 -> NODES.arrayNode().add(value(random, depth + 1));
      case 5 -> NODES.objectNode().set(hostileText(random), value(random, depth + 1));
      default -> NODES.textNode(hostileText(random));
    };
  }

  /**
   * Returns bytes with up to four mutations: flips, deletions, duplications, insertions or a
   * truncation.
   */
  public static byte[] mutateBytes(Random random, byte[] original) {
    byte[] mutated = original;
    for (int i = random.nextInt(4); i >= 0 && mutated.length > 0; i--) {
      int at = random.nextInt(mutated.length);
      int end = Math.min(mutated.length, at + 1 + random.nextInt(8));
      mutated =
          switch (random.nextInt(6)) {
            case 0 -> joined(mutated, 0, at, new byte[0], mutated.length);
            case 1 -> joined(mutated, 0, at, new byte[0], end);
            case 2 -> joined(mutated, 0, end, new byte[0], at);
            case 3 ->
                joined(mutated, 0, at, hostileText(random).getBytes(StandardCharsets.UTF_8), at);
            default -> joined(mutated, 0, at, new byte[] {(byte) random.nextInt(256)}, at + 1);
          };
    }
    return mutated;
  }

  private static byte[] joined(byte[] from, int start, int end, byte[] between, int rest) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(from.length + between.length + 8);
    out.write(from, start, end - start);
    out.writeBytes(between);
    out.write(from, rest, from.length - rest);
    return out.toByteArray();
  }
}
