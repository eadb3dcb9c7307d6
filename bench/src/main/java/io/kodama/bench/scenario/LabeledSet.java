package io.kodama.bench.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Messages, and queries whose answers are known.
 *
 * @param authors the display name of each message's author
 */
record LabeledSet(
    String name,
    List<String> messages,
    List<String> authors,
    Map<String, List<Query>> queriesByKind) {

  private static final String EXTENSION = ".json";

  /** Writes all messages of a set without authors. No query contains this name. */
  private static final String DEFAULT_AUTHOR = "Author0";

  /**
   * @param answers indexes into the messages
   */
  record Query(String text, List<Integer> answers) {}

  /** Reads the JSON files of a directory, in the order of their names. */
  static List<LabeledSet> readAll(Path directory) throws IOException {
    List<LabeledSet> sets = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file :
            files.filter(path -> path.toString().endsWith(EXTENSION)).sorted().toList()) {
          sets.add(read(file));
        }
      }
    }
    if (sets.isEmpty()) {
      throw new IOException(directory + " is not a directory with .json files");
    }
    return sets;
  }

  private static LabeledSet read(Path file) throws IOException {
    JsonNode json = new ObjectMapper().readTree(file.toFile());
    List<String> messages = json.path("messages").valueStream().map(JsonNode::asText).toList();
    List<String> authors =
        json.has("authors")
            ? json.path("authors").valueStream().map(JsonNode::asText).toList()
            : Collections.nCopies(messages.size(), DEFAULT_AUTHOR);
    if (authors.size() != messages.size() || authors.stream().anyMatch(String::isBlank)) {
      throw new IOException(file + ": authors needs one display name for each message");
    }
    Map<String, List<Query>> queries = new LinkedHashMap<>();
    for (JsonNode query : json.path("queries")) {
      String text = query.path("text").asText();
      List<Integer> answers =
          query.path("answers").valueStream().map(answer -> answer.asInt(-1)).toList();
      if (text.isBlank()
          || answers.isEmpty()
          || answers.stream().anyMatch(answer -> answer < 0 || answer >= messages.size())) {
        throw new IOException(
            "%s: the query %s needs a text, and answers that are indexes into the messages"
                .formatted(file, query));
      }
      queries
          .computeIfAbsent(query.path("kind").asText("query"), _ -> new ArrayList<>())
          .add(new Query(text, answers));
    }
    if (queries.isEmpty()) {
      throw new IOException(file + " needs the arrays messages and queries");
    }
    String name = file.getFileName().toString();
    return new LabeledSet(
        name.substring(0, name.length() - EXTENSION.length()), messages, authors, queries);
  }
}
