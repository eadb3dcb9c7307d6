package io.kodama.bench;

import io.kodama.bench.live.LiveClientGroup;
import io.kodama.bench.live.LiveClientGroups;
import io.kodama.bench.live.LiveClientGroups.Topology;
import io.kodama.client.http.AdminApi;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.NewEvent;
import io.kodama.client.http.NewUser;
import io.kodama.client.http.User;
import io.kodama.client.http.UserToken;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Connects many viewers to a room on a running server for a fixed time, as a live demonstration.
 */
@Command(
    name = "viewers",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Simulate viewers who watch a channel and send heart events.")
final class ViewersCommand implements Callable<Integer> {

  private static final int BATCH_SIZE = 2_000;
  private static final Duration HEART_INTERVAL = Duration.ofMillis(200);

  @Option(names = "--url", required = true, description = "Server URL: http://HOST:PORT.")
  private URI url = URI.create("http://localhost:8080");

  @Option(
      names = "--api-key",
      required = true,
      defaultValue = "${env:KODAMA_API_KEY}",
      description = "API key. Default: KODAMA_API_KEY.")
  private String apiKey = "";

  @Option(names = "--room", required = true, description = "ID of the channel.")
  private String room = "";

  @Option(
      names = "--users",
      defaultValue = "10000",
      description = "Number of viewers. Default: ${DEFAULT-VALUE}.")
  private int users;

  @Option(
      names = "--seconds",
      defaultValue = "600",
      description = "Duration in seconds. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Override
  public Integer call() throws InterruptedException {
    AdminApi admin = KodamaApi.at(url).as(apiKey).admin();
    List<String> tokens = new ArrayList<>(users);
    for (int from = 0; from < users; from += BATCH_SIZE) {
      List<NewUser> newUsers =
          IntStream.range(from, Math.min(users, from + BATCH_SIZE))
              .mapToObj(i -> new NewUser("viewer-" + i, null))
              .toList();
      List<String> ids = admin.createUsers(newUsers).stream().map(User::userId).toList();
      admin.createTokens(ids, Duration.ofSeconds(seconds + 600L)).stream()
          .map(UserToken::accessToken)
          .forEach(tokens::add);
    }
    try (LiveClientGroup _ =
        LiveClientGroups.kodama(1, url, Topology.singleRoom(users), tokens, List.of(room))) {
      System.out.printf(Locale.ROOT, "%,d viewers for %d s%n", users, seconds);
      long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
      while (System.nanoTime() - end < 0) {
        double x = ThreadLocalRandom.current().nextDouble();
        admin.sendEvents(
            List.of(NewEvent.of(room, "heart", String.format(Locale.ROOT, "{\"x\":%.2f}", x))));
        Thread.sleep(HEART_INTERVAL);
      }
    }
    return 0;
  }
}
