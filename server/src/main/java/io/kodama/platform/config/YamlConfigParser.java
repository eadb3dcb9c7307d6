package io.kodama.platform.config;

import io.kodama.platform.config.ConfigFile.Line;
import io.kodama.platform.config.ConfigFile.Location;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;

/** Parses one YAML file into settings with dot-separated keys and text values. */
final class YamlConfigParser {

  /**
   * Full-width or no-break characters from a Japanese keyboard or a web page. They look correct,
   * but YAML treats them as text.
   */
  private static final Pattern LOOKALIKE_SYNTAX =
      Pattern.compile("(?m)^[ \\t]*(?:[\u00A0\u3000]|[\\w.-]+(?:：|:[\u00A0\u3000]))");

  /**
   * The name of an alias, anchor or tag handle is removed from errors, because it may be part of a
   * password.
   */
  private static final Pattern SENSITIVE_NAME = Pattern.compile("\\b(alias|anchor|handle)\\b.*");

  private static final String SYNTAX_HINT = "a setting is written as 'key: value'";

  private final Path file;
  private final List<Line> lines = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  /** The enclosing mappings, used to detect a mapping that contains itself. */
  private final Deque<Node> ancestors = new ArrayDeque<>();

  YamlConfigParser(Path file) {
    this.file = file;
  }

  /**
   * @throws IllegalArgumentException if the text is not valid YAML
   */
  ConfigFile read(String text) {
    Matcher wide = LOOKALIKE_SYNTAX.matcher(text);
    if (wide.find()) {
      throw new IllegalArgumentException(
          "line %d has a full-width or non-breaking character where YAML requires an ASCII colon or space"
              .formatted(lineAt(text, wide.end())));
    }
    Node document = compose(text);
    if (document instanceof MappingNode settings) {
      addAll("", settings);
    } else if (document != null && !Tag.NULL.equals(document.getTag())) {
      reject(document, SYNTAX_HINT);
    }
    return new ConfigFile(lines, problems);
  }

  private static @Nullable Node compose(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setMergeOnCompose(true);
    try {
      return new Yaml(options).compose(new StringReader(text));
    } catch (MarkedYAMLException e) {
      throw new IllegalArgumentException(
          "invalid YAML at line %d, column %d: %s; put a value in quotes if it contains ': ' or ' #' or starts with a special character"
              .formatted(
                  e.getProblemMark().getLine() + 1,
                  e.getProblemMark().getColumn() + 1,
                  SENSITIVE_NAME.matcher(e.getProblem()).replaceFirst("$1")),
          e);
    } catch (ReaderException e) {
      int position = text.offsetByCodePoints(0, e.getPosition());
      throw new IllegalArgumentException(
          "line %d contains an invalid character (U+%04X)"
              .formatted(lineAt(text, position), e.getCodePoint()),
          e);
    } catch (YAMLException e) {
      throw new IllegalArgumentException("invalid YAML: " + e.getMessage(), e);
    }
  }

  private static long lineAt(String text, int position) {
    return 1 + text.substring(0, position).chars().filter(c -> c == '\n').count();
  }

  private void addAll(String prefix, MappingNode settings) {
    if (ancestors.contains(settings)) {
      reject(settings, "this section contains itself through an alias");
      return;
    }
    ancestors.push(settings);
    for (NodeTuple setting : settings.getValue()) {
      if (setting.getKeyNode() instanceof ScalarNode key) {
        add(prefix + key.getValue(), setting.getValueNode());
      } else {
        reject(setting.getKeyNode(), SYNTAX_HINT);
      }
    }
    ancestors.pop();
  }

  private void add(String key, Node value) {
    if (!value.getTag().startsWith(Tag.PREFIX)) {
      reject(value, key + ": a value that starts with ! must be in quotes");
      return;
    }
    switch (value) {
      case MappingNode section -> addAll(key + ".", section);
      case SequenceNode list -> addList(key, list);
      case ScalarNode scalar -> addScalar(key, scalar);
      default -> throw new IllegalStateException("unknown YAML node type: " + value.getNodeId());
    }
  }

  private void addScalar(String key, ScalarNode scalar) {
    boolean set = !Tag.NULL.equals(scalar.getTag());
    if (!set && scalar.getAnchor() != null) {
      reject(scalar, key + ": a value that starts with & must be in quotes");
    } else {
      lines.add(new Line(key, scalar.getValue(), set, Location.of(file, scalar.getStartMark())));
    }
  }

  private void addList(String key, SequenceNode list) {
    if (list.getValue().stream().allMatch(ScalarNode.class::isInstance)) {
      String items =
          list.getValue().stream()
              .map(item -> ((ScalarNode) item).getValue())
              .collect(Collectors.joining(","));
      lines.add(new Line(key, items, true, Location.of(file, list.getStartMark())));
    } else {
      reject(list, key + ": expected a list of plain values");
    }
  }

  private void reject(Node node, String problem) {
    problems.add("%s (%s)".formatted(problem, Location.of(file, node.getStartMark())));
  }
}
