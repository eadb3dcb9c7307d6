package io.kodama.core.rules;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds blocked words and phrases with an Aho-Corasick automaton, in time linear in the length of
 * the text. Immutable.
 *
 * <p>{@link WordPatterns} defines what matches.
 */
public final class BlockedWords {
  public static final int MAX_WORDS = 1_000;
  private static final int MAX_LENGTH = 100;
  static final BlockedWords NONE = new BlockedWords(List.of());

  private static final class Node {
    final Map<Character, Node> children = new HashMap<>(2);

    /** The node of the longest proper suffix, or null for the root. */
    @Nullable Node fallback;

    boolean matches;
  }

  private final Node root = new Node();
  private final boolean needsAccents;

  BlockedWords(List<String> words) {
    needsAccents = words.stream().anyMatch(WordPatterns::needsAccents);
    for (String pattern : words.stream().map(WordPatterns::allOf).flatMap(List::stream).toList()) {
      Node node = root;
      for (int i = 0; i < pattern.length(); i++) {
        node = node.children.computeIfAbsent(pattern.charAt(i), _ -> new Node());
      }
      node.matches = !pattern.isEmpty();
    }
    Deque<Node> queue = new ArrayDeque<>(List.of(root));
    while (!queue.isEmpty()) {
      Node parent = queue.remove();
      parent.children.forEach(
          (c, child) -> {
            Node fallback = next(parent.fallback, c);
            child.fallback = fallback;
            child.matches |= fallback.matches;
            queue.add(child);
          });
    }
  }

  /**
   * Returns the words without surrounding white space and duplicates.
   *
   * @throws IllegalArgumentException with a message for the user, if the list is invalid
   */
  public static List<String> validate(List<? extends @Nullable String> words) {
    if (words.size() > MAX_WORDS) {
      throw new IllegalArgumentException(
          "At most %d words can be blocked, but the list has %d."
              .formatted(MAX_WORDS, words.size()));
    }
    Set<String> valid = new LinkedHashSet<>();
    for (int i = 0; i < words.size(); i++) {
      String word = Objects.requireNonNullElse(words.get(i), "").strip();
      if (!WordPatterns.isValid(word, MAX_LENGTH)) {
        throw new IllegalArgumentException(
            "Blocked word %d must have 1 to %d visible characters and no control characters."
                .formatted(i + 1, MAX_LENGTH));
      }
      valid.add(word);
    }
    return List.copyOf(valid);
  }

  boolean isEmpty() {
    return root.children.isEmpty();
  }

  boolean occurIn(String content) {
    String text = WordPatterns.ofText(content, needsAccents);
    Node node = root;
    for (int i = 0; i < text.length() && !node.matches; i++) {
      node = next(node, text.charAt(i));
    }
    return node.matches;
  }

  private Node next(@Nullable Node from, Character c) {
    for (Node node = from; node != null; node = node.fallback) {
      Node child = node.children.get(c);
      if (child != null) {
        return child;
      }
    }
    return root;
  }
}
