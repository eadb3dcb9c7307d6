package io.kodama.bench.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.api.model.NewUsersUsersInner;
import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.scenario.LabeledSet.Query;
import io.kodama.bench.target.Provisioner;
import io.kodama.bench.target.Provisioner.Account;
import io.kodama.bench.wire.KeepAliveHttpClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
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
    URI api = run.target().searchReplicas().getFirst();
    // Each set has one room for all of its messages, and another for the first half.
    List<String> readers = new ArrayList<>();
    long sent = 0;
    for (LabeledSet set : sets) {
      for (int count : List.of(set.messages().size(), set.messages().size() / 2)) {
        readers.add(fillRoom(run, api, set, count));
        sent += count;
      }
    }
    SearchScenario.awaitIndex(run, sent, api, readers.getFirst());
    List<ResultMetric> metrics = new ArrayList<>();
    List<List<String>> rows = new ArrayList<>();
    for (LabeledSet set : sets) {
      int room = 2 * sets.indexOf(set);
      run.reportProgress("scoring " + set.name());
      try (var all = new KeepAliveHttpClient(api, readers.get(room));
          var half = new KeepAliveHttpClient(api, readers.get(room + 1))) {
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

  /**
   * Creates a room with the first messages of a set, and returns the token of a reader who is in no
   * other room. The client ID of a message contains its index.
   */
  private static String fillRoom(ScenarioContext run, URI api, LabeledSet set, int count)
      throws IOException {
    UUID id = UUID.randomUUID();
    String prefix = "b" + id.toString().substring(0, 8);
    Provisioner provisioner = run.target().provisioner();
    List<String> names = set.authors().stream().distinct().toList();
    List<Account> members =
        new ArrayList<>(
            provisioner.createUsers(
                names.size(),
                i ->
                    new NewUsersUsersInner().username(prefix + "-" + i).displayName(names.get(i))));
    members.addAll(provisioner.createUsers(prefix + "-r", 1));
    String room = provisioner.createGroup(prefix, members.stream().map(Account::userId).toList());
    Map<String, KeepAliveHttpClient> clients = new HashMap<>();
    try {
      for (int i = 0; i < count; i++) {
        run.reportProgress("sending message %,d of %s".formatted(i, set.name()));
        String author = set.authors().get(i);
        KeepAliveHttpClient http = clients.get(author);
        if (http == null) {
          http = new KeepAliveHttpClient(api, members.get(names.indexOf(author)).accessToken());
          clients.put(author, http);
        }
        UUID clientId = new UUID(id.getMostSignificantBits(), i);
        String body =
            JSON.writeValueAsString(
                Map.of("client_id", clientId, "content", set.messages().get(i)));
        int status = http.post("/api/v1/rooms/" + room + "/messages", body);
        if (status != 202) {
          throw new IOException("sending message %d returned HTTP %d".formatted(i, status));
        }
      }
    } finally {
      for (KeepAliveHttpClient http : clients.values()) {
        http.close();
      }
    }
    return members.getLast().accessToken();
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
