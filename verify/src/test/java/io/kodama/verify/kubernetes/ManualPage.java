package io.kodama.verify.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the examples of a page in docs/install, so that the test runs what the manual says. */
record ManualPage(String name) {

  private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```\\w+\n(.*?)```");

  /** Returns the first code block that contains a text. */
  String block(String text) throws IOException {
    return first(blocks(), text);
  }

  /** Returns the first command that contains a text, with its continuation lines joined. */
  String command(String text) throws IOException {
    return first(blocks().flatMap(block -> block.replace("\\\n", "").lines()), text);
  }

  private Stream<String> blocks() throws IOException {
    return CODE_BLOCK
        .matcher(Files.readString(Path.of("../docs/install", name)))
        .results()
        .map(match -> match.group(1).stripIndent());
  }

  private String first(Stream<String> examples, String text) {
    return examples
        .filter(example -> example.contains(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " has no example that contains: " + text));
  }
}
