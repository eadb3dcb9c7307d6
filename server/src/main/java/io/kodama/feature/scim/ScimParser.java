package io.kodama.feature.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses attribute paths, and filters with {@code eq} and {@code and} (RFC 7644, 3.4.2.2 and
 * 3.5.2).
 */
final class ScimParser {

  private static final int MAX_LENGTH = 2_000;
  private static final Pattern NAME = Pattern.compile("[\\w$:.-]++");
  private static final Pattern EQ = Pattern.compile("(?i) ++eq ++");
  private static final Pattern AND = Pattern.compile("(?i) ++and ++");
  private static final Pattern LITERAL = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|[\\w@.-]++");

  /**
   * One segment of a path.
   *
   * @param selector the sub-attributes that selected items have; empty to select all items
   */
  record Step(ScimAttribute attribute, ObjectNode selector) {}

  private final String text;
  private final String errorType;
  private int position;

  private ScimParser(String text, String errorType) {
    this.text = text.strip();
    this.errorType = errorType;
    if (text.length() > MAX_LENGTH) {
      throw expected("at most " + MAX_LENGTH + " characters");
    }
  }

  /** Returns the steps of a path, or none if the server does not store the attribute. */
  static List<Step> path(ScimAttribute resource, String text) {
    ScimParser parser = new ScimParser(text, "invalidPath");
    List<Step> steps = parser.readPath(resource);
    if (!steps.isEmpty()) {
      parser.requireEnd();
    }
    return steps;
  }

  /**
   * Returns each comparison as a {@linkplain ScimAttribute#fold folded} JSON fragment that a
   * matching resource contains.
   */
  static List<JsonNode> filter(ScimAttribute resource, String text) {
    ScimParser parser = new ScimParser(text, "invalidFilter");
    List<JsonNode> fragments = new ArrayList<>();
    int depth = 0;
    do {
      while (parser.skip("(")) {
        depth++;
      }
      fragments.add(resource.fold(parser.readComparison(resource)));
      while (depth > 0 && parser.skip(")")) {
        depth--;
      }
    } while (parser.read(AND).isPresent());
    if (depth > 0) {
      throw parser.expected("a closing parenthesis");
    }
    parser.requireEnd();
    return fragments;
  }

  private ObjectNode readComparison(ScimAttribute parent) {
    List<Step> steps = readPath(parent);
    if (steps.isEmpty()) {
      throw expected("an attribute that /Schemas lists");
    }
    Step last = steps.getLast();
    JsonNode value =
        last.selector().isEmpty()
            ? readOperand(last.attribute())
            : JsonNodeFactory.instance.objectNode();
    for (Step step : steps.reversed()) {
      if (step.attribute().multiValued()) {
        value = JsonNodeFactory.instance.arrayNode().add(merge(step.selector(), value));
      }
      value = JsonNodeFactory.instance.objectNode().set(step.attribute().name(), value);
    }
    return (ObjectNode) value;
  }

  private JsonNode readOperand(ScimAttribute attribute) {
    if (read(EQ).isEmpty()) {
      throw expected("the operator eq");
    }
    String literal = read(LITERAL).orElseThrow(() -> expected("a value"));
    try {
      return attribute.normalizeOne(
          literal.startsWith("\"")
              ? ScimJson.parse(literal)
              : JsonNodeFactory.instance.textNode(literal));
    } catch (ScimException e) {
      throw expected("a valid value for " + attribute.name());
    }
  }

  private List<Step> readPath(ScimAttribute root) {
    List<Step> steps = new ArrayList<>();
    ScimAttribute parent = root;
    skip(root.name() + ":");
    if (root.equals(ScimSchema.USER) && skip(ScimSchema.ENTERPRISE.name())) {
      parent = ScimSchema.ENTERPRISE;
      steps.add(new Step(parent, JsonNodeFactory.instance.objectNode()));
      if (!skip(":")) {
        return steps;
      }
    } else if (root.equals(ScimSchema.USER) && text.startsWith("manager", position)) {
      parent = ScimSchema.ENTERPRISE; // Entra ID omits the URN of this attribute
      steps.add(new Step(parent, JsonNodeFactory.instance.objectNode()));
    }
    do {
      for (String name : read(NAME).orElseThrow(() -> expected("an attribute")).split("\\.", -1)) {
        Optional<ScimAttribute> child = parent.child(name);
        if (child.isEmpty()) {
          return List.of();
        }
        parent = child.get();
        steps.add(new Step(parent, JsonNodeFactory.instance.objectNode()));
      }
      if (parent.multiValued() && skip("[")) {
        do {
          merge(steps.getLast().selector(), readComparison(parent));
        } while (read(AND).isPresent());
        if (!skip("]")) {
          throw expected("a closing bracket");
        }
      }
    } while (skip("."));
    return steps;
  }

  private ObjectNode merge(ObjectNode selector, JsonNode comparison) {
    for (var field : comparison.properties()) {
      if (selector.replace(field.getKey(), field.getValue()) != null) {
        throw expected("only one comparison of " + field.getKey());
      }
    }
    return selector;
  }

  private boolean skip(String token) {
    boolean found = text.regionMatches(true, position, token, 0, token.length());
    position += found ? token.length() : 0;
    return found;
  }

  private Optional<String> read(Pattern token) {
    Matcher matcher = token.matcher(text).region(position, text.length());
    if (!matcher.lookingAt()) {
      return Optional.empty();
    }
    position = matcher.end();
    return Optional.of(matcher.group());
  }

  private void requireEnd() {
    if (position < text.length()) {
      throw expected("the end of the expression");
    }
  }

  private ScimException expected(String what) {
    return new ScimException(
        400,
        errorType,
        "Expected %s at character %d. The supported operators are \"eq\" and \"and\"."
            .formatted(what, position + 1));
  }
}
