package io.kodama.bench.sweep;

import io.kodama.client.Change;
import io.kodama.client.KodamaClient;
import io.kodama.client.Timeline;
import io.kodama.client.TokenSupplier;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.PostSearch;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Calls the Java client. A step's arguments are separated by spaces. */
final class JavaClientDriver implements Driver {

  private final URI server;
  private final KodamaApi api;
  private final Semaphore timelineChanges = new Semaphore(0);
  private @Nullable KodamaClient client;
  private @Nullable Timeline timeline;

  JavaClientDriver(URI server) {
    this.server = server;
    this.api = KodamaApi.at(server);
  }

  @Override
  public Reply call(String token, Step step) throws IOException, InterruptedException {
    String[] words = step.argument().split(" ", -1);
    long start = System.nanoTime();
    switch (step.operation()) {
      case "connect" -> {
        client =
            KodamaClient.builder(server, TokenSupplier.fixed(token), "sweep").changes().connect();
        await(client.online());
      }
      case "rooms" -> api.as(token).rooms(500, null);
      case "search" -> api.as(token).posts().search(PostSearch.of(words[0]));
      case "history" -> await(client().history(words[0], Long.parseLong(words[1]), 200));
      case "send" -> await(client().send(words[0], "Hello"));
      case "react" ->
          await(client().change(Change.react(words[0], Long.parseLong(words[1]), "👀")));
      case "timeline" -> {
        timeline = client().timeline(words[0], timelineChanges::release);
        awaitMoreThan(0);
      }
      case "loadBefore" -> {
        int shown = timeline().posts().size();
        timeline().loadBefore();
        awaitMoreThan(shown);
      }
      default -> throw new IllegalArgumentException("Unknown operation " + step.operation());
    }
    return new Reply(System.nanoTime() - start, JSON.missingNode());
  }

  private KodamaClient client() {
    return Objects.requireNonNull(client, "A script must start with connect");
  }

  private Timeline timeline() {
    return Objects.requireNonNull(timeline, "A script must open a timeline first");
  }

  private static void await(CompletionStage<?> stage) {
    stage.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  private void awaitMoreThan(int posts) throws IOException, InterruptedException {
    while (timeline().posts().size() <= posts) {
      if (!timelineChanges.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IOException("The timeline did not load");
      }
    }
  }

  @Override
  public void endScript() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
