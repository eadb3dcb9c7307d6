package io.kodama.verify.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.verify.check.HistoryChecker;
import io.kodama.verify.check.Verdict;
import io.kodama.verify.check.VerdictFormatter;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.EventCodec;
import io.kodama.verify.history.EventLog;
import io.kodama.verify.workload.Intensity;
import io.kodama.verify.workload.MessageKindWorkload;
import io.kodama.verify.workload.MessageNumbers;
import io.kodama.verify.workload.RunContext;
import io.kodama.verify.workload.ServerEndpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails if the API has a message property that the upgrade test does not check. */
@Tag("system")
class MessageKindsIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void shouldCheckEveryPropertyOfAMessage(@TempDir Path folder) throws Exception {
    String key = TestServerSettings.newApiKey();
    Map<String, String> settings = TestServerSettings.of(key);
    settings.putAll(TestServerSettings.MESSAGE_KINDS);
    Path log = folder.resolve("log.jsonl");
    try (KodamaProcess server =
        KodamaProcess.embedded(
            folder, ServerProgram.jar(Path.of("../server/target/kodama.jar")), settings)) {
      server.start();
      sendEveryKind(URI.create(server.url().orElseThrow()), key, log);
    }

    List<Verdict> verdicts = HistoryChecker.checkUpgrade(sink -> EventCodec.read(log, sink));
    assertThat(verdicts)
        .as(String.join("\n", VerdictFormatter.format(verdicts, log)))
        .allMatch(Verdict::passed);
    Set<String> checked = new TreeSet<>();
    EventCodec.read(
        log,
        (event, _) -> {
          if (event instanceof Event.Expected expected) {
            expected.fields().properties().forEach(field -> checked.add(field.getKey()));
          }
        });
    assertThat(checked)
        .as("the properties that a MessageKind expects")
        .containsExactlyInAnyOrderElementsOf(specifiedProperties());
  }

  private static void sendEveryKind(URI server, String key, Path log) throws Exception {
    List<ServerEndpoint> endpoints = List.of(new ServerEndpoint("kodama", server, true));
    try (EventLog journal = EventLog.create(log);
        RunContext world =
            new RunContext(journal, new MessageNumbers(UUID.randomUUID()), Intensity.LIGHT);
        MessageKindWorkload kinds =
            new MessageKindWorkload(
                world, "999.0.0", key, endpoints, endpoints, new SplittableRandom(1))) {
      kinds.start();
      assertThat(kinds.awaitAccepted(TIMEOUT)).isEmpty();
      assertThat(kinds.finish(TIMEOUT)).isTrue();
    }
  }

  private static List<String> specifiedProperties() throws IOException {
    return Files.readAllLines(Path.of("../docs/openapi.yaml")).stream()
        .dropWhile(line -> !line.endsWith("properties: &message"))
        .skip(1)
        .takeWhile(line -> line.isBlank() || line.startsWith(" ".repeat(8)))
        .filter(line -> line.matches(" {8}\\w+:.*"))
        .map(line -> line.substring(8, line.indexOf(':')))
        .toList();
  }
}
