package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.platform.runtime.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A converted part of a message in both output formats, so that one traversal produces them.
 *
 * @param nodes texts, elements or blocks of Kodama's block model; empty if there is nothing to show
 */
record Fragment(String markdown, List<ObjectNode> nodes) {

  static final Fragment EMPTY = new Fragment("", List.of());
  static final String PARAGRAPH = "\n\n";

  Fragment(String markdown, ObjectNode node) {
    this(markdown, List.of(node));
  }

  /** Starts a block or an element. */
  static ObjectNode node(String type) {
    return Json.JSON.createObjectNode().put("type", type);
  }

  static Fragment join(String separator, Fragment... parts) {
    return join(separator, Arrays.asList(parts));
  }

  static Fragment join(String separator, Stream<Fragment> parts) {
    return join(separator, parts.toList());
  }

  /** Omits the Markdown of the parts where it is blank. */
  static Fragment join(String separator, List<Fragment> parts) {
    StringJoiner markdown = new StringJoiner(separator);
    List<ObjectNode> nodes = new ArrayList<>();
    for (Fragment part : parts) {
      if (!part.markdown.isBlank()) {
        markdown.add(part.markdown);
      }
      nodes.addAll(part.nodes);
    }
    return new Fragment(markdown.toString(), nodes);
  }

  /** Joins the parts that are not blank. */
  static String joinText(String separator, Stream<String> parts) {
    return parts.filter(part -> !part.isBlank()).collect(Collectors.joining(separator));
  }

  static String bold(String text) {
    return text.isBlank() ? "" : "**" + text.strip().replace('\n', ' ') + "**";
  }

  static Fragment section(Fragment text, Fragment fields, Fragment accessory) {
    ObjectNode section = node("section");
    text.setIn(section, "text");
    fields.nodes.forEach(field -> section.withArrayProperty("fields").add(field));
    accessory.setIn(section, "accessory");
    Fragment all = join("\n", text, fields, accessory);
    return all.nodes.isEmpty() ? all : new Fragment(all.markdown, section);
  }

  Fragment withMarkdown(String replacement) {
    return new Fragment(replacement, nodes);
  }

  /** Makes the only node a field of another one, unless there is none. */
  void setIn(ObjectNode parent, String field) {
    nodes.forEach(node -> parent.set(field, node));
  }

  /** Wraps each node in a new one. */
  Fragment wrap(String type, String field) {
    List<ObjectNode> wrapped = new ArrayList<>(nodes);
    wrapped.replaceAll(inner -> node(type).set(field, inner));
    return new Fragment(markdown, wrapped);
  }

  /** Collects the nodes in an array of a new one, unless there are none. */
  Fragment group(String type, String field) {
    if (nodes.isEmpty()) {
      return this;
    }
    ObjectNode parent = node(type);
    parent.putArray(field).addAll(nodes);
    return new Fragment(markdown, parent);
  }
}
