package io.kodama.bench.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.scenario.LabeledSet.Query;
import io.kodama.bench.wire.KeepAliveHttpClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Parameters;

/** Scores search on labeled sets. Each set has its own room and users. */
public final class RelevanceScenario implements Scenario {

  private static final int FIRST_RESULTS = 10;

  /** Messages this close to an answer are assumed to have the same subject. */
  private static final int SUBJECT_DISTANCE = 50;

  private static final ObjectMapper JSON = new ObjectMapper();

  @Parameters(paramLabel = "DIR", description = "A directory of labeled sets, one JSON file each.")
  private Path directory = Path.of("");

  @Override
  public ScenarioResult run(ScenarioContext run) {
    try {
      return score(run, LabeledSet.readAll(directory));
    } catch (IOException e) {
      throw new ScenarioException("Failed to score the search: " + e.getMessage());
    }
  }

  @Override
  public List<String> methodNotes() {
    return List.of(
        "A query counts if a labeled answer is among its first ten results: the exact matches, newest first, and then the close matches.",
        "Absent subject: the mean number of results of the questions about the second half of a set, in a room with only its first half.");
  }

  private static ScenarioResult score(ScenarioContext run, List<LabeledSet> sets)
      throws IOException {
    // Each set has one pair of users for all of its messages, and another for the first half.
    run.populate(
        4 * sets.size(),
        IntStream.range(0, 2 * sets.size())
            .mapToObj(room -> new int[] {2 * room, 2 * room + 1})
            .toList());
    URI api = run.target().searchReplicas().getFirst();
    long sent = 0;
    for (int room = 0; room < 2 * sets.size(); room++) {
      List<String> messages = sets.get(room / 2).messages();
      sent += send(run, api, room, messages.subList(0, messages.size() / (1 + room % 2)));
    }
    SearchScenario.awaitIndex(run, sent, api, tokenFor(run, 0));
    List<ResultMetric> metrics = new ArrayList<>();
    List<List<String>> rows = new ArrayList<>();
    for (LabeledSet set : sets) {
      int room = 2 * sets.indexOf(set);
      run.reportProgress("scoring " + set.name());
      try (var all = new KeepAliveHttpClient(api, tokenFor(run, room));
          var half = new KeepAliveHttpClient(api, tokenFor(run, room + 1))) {
        for (Map.Entry<String, List<Query>> kind : set.queriesByKind().entrySet()) {
          double percent = percentAnswered(all, kind.getValue());
          String label = set.name() + " " + kind.getKey();
          metrics.add(ResultMetric.maximized(label.replace(' ', '_'), label, percent, "%"));
          rows.add(
              List.of(
                  set.name(),
                  kind.getKey(),
                  String.valueOf(kind.getValue().size()),
                  NumberFormats.format(percent)));
        }
        metrics.add(
            ResultMetric.minimized(
                set.name() + "_absent",
                set.name() + " absent subject",
                meanResultsIfAbsent(half, set),
                "results"));
      }
    }
    ReportTable table =
        new ReportTable(
            "Queries with an answer among the first ten results",
            List.of("set", "kind", "queries", "percent"),
            rows);
    return new ScenarioResult(metrics, List.of(table), List.of(), run.reconcile(), List.of());
  }

  private static String tokenFor(ScenarioContext run, int room) {
    return run.members().get(2 * room).token();
  }

  /** The client ID of a message contains its index. */
  private static int send(ScenarioContext run, URI api, int room, List<String> messages)
      throws IOException {
    try (var http = new KeepAliveHttpClient(api, tokenFor(run, room))) {
      for (int i = 0; i < messages.size(); i++) {
        run.reportProgress("sending message %,d to room %d".formatted(i, room + 1));
        String body =
            JSON.writeValueAsString(
                Map.of("client_id", new UUID(room + 1L, i), "content", messages.get(i)));
        int status = http.post("/api/v1/rooms/" + run.rooms().get(room).id() + "/messages", body);
        if (status != 202) {
          throw new IOException("sending message %d returned HTTP %d".formatted(i, status));
        }
      }
    }
    return messages.size();
  }

  private static double percentAnswered(KeepAliveHttpClient http, List<Query> queries)
      throws IOException {
    int answered = 0;
    for (Query query : queries) {
      if (search(http, query).stream().limit(FIRST_RESULTS).anyMatch(query.answers()::contains)) {
        answered++;
      }
    }
    return 100.0 * answered / queries.size();
  }

  private static double meanResultsIfAbsent(KeepAliveHttpClient http, LabeledSet set)
      throws IOException {
    int firstAbsent = set.messages().size() / 2 + SUBJECT_DISTANCE;
    int questions = 0;
    int results = 0;
    for (Query query : set.queriesByKind().getOrDefault("question", List.of())) {
      if (query.answers().stream().allMatch(answer -> answer >= firstAbsent)) {
        questions++;
        results += search(http, query).size();
      }
    }
    return (double) results / Math.max(1, questions);
  }

  /** Returns the indexes of the results, in the order that the web app shows them. */
  private static List<Integer> search(KeepAliveHttpClient http, Query query) throws IOException {
    JsonNode page =
        JSON.readTree(
            http.get(
                "/api/v1/search?close=true&q="
                    + URLEncoder.encode(query.text(), StandardCharsets.UTF_8)));
    return Stream.of("messages", "close_matches")
        .flatMap(list -> page.path(list).valueStream())
        .map(
            message ->
                (int) UUID.fromString(message.path("client_id").asText()).getLeastSignificantBits())
        .toList();
  }
}
