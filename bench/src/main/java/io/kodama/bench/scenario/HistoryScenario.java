package io.kodama.bench.scenario;

import io.kodama.bench.history.LongHistory;
import io.kodama.bench.history.PageCheck;
import io.kodama.bench.history.PageReader;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.Figure;
import io.kodama.bench.report.Numbers;
import io.kodama.bench.report.Table;
import io.kodama.bench.target.Cpu;
import io.kodama.bench.target.Database;
import io.kodama.bench.target.Scrape;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Measures sequential HTTP reads of 50-message history pages from a large room, at random positions
 * and at the newest end. The history is bulk-loaded into the database of a server that the tool
 * started.
 */
public final class HistoryScenario implements Scenario {

  private static final int MESSAGES = 1_000_000;
  private static final int LEAST_MESSAGES = 1000;
  private static final int SECONDS = 15;
  private static final int USERS = 20;
  private static final int ROOMS = 100;
  private static final int PAGE = 50;
  private static final long MOST_CHANGED_AND_MOVED = 100_000;
  private static final long SEED = 7;
  private static final String SERVER_HISTOGRAM = "kodama_history_page_seconds";

  @Override
  public Outcome run(Run run) {
    Database database = run.database();
    if (run.options().messages().orElse(MESSAGES) < LEAST_MESSAGES) {
      throw new ScenarioFailure("history needs %,d messages at least".formatted(LEAST_MESSAGES));
    }
    int users = run.options().users().orElse(USERS);
    int rooms = run.options().oneRoom() ? 1 : ROOMS;
    run.populate(users, IntStream.range(0, rooms).mapToObj(i -> everybody(users)).toList());
    LongHistory history = history(run);
    double fillSeconds = fill(run, history, database);
    Optional<Runnable> move = run.target().historyMove();
    move.ifPresent(_ -> history.change(database, changedAndMoved(history)));
    List<Figure> moved = move.map(there -> List.of(move(run, history, there))).orElse(List.of());
    return measure(run, history, database, fillSeconds, moved);
  }

  /**
   * Returns how many messages are changed before a migration. Only the start of the room is
   * changed.
   */
  private static long changedAndMoved(LongHistory history) {
    return Math.min(MOST_CHANGED_AND_MOVED, history.largeRoomMessages() / 2);
  }

  /**
   * Returns a supplier of random positions in the given {@code seq} range, each preceded by a full
   * page.
   */
  private static Supplier<@Nullable Long> places(SplittableRandom random, long after, long upTo) {
    return () -> random.nextLong(Math.min(after + PAGE, upTo), upTo + 1) + 1;
  }

  private static int[] everybody(int users) {
    return Population.Plan.everybody(users).getFirst();
  }

  private static LongHistory history(Run run) {
    List<Long> rooms = run.rooms().stream().map(room -> Long.valueOf(room.id())).toList();
    return new LongHistory(
        rooms.getFirst(),
        rooms.subList(1, rooms.size()),
        run.members().stream().map(member -> Long.valueOf(member.userId())).toList(),
        run.options().messages().orElse(MESSAGES),
        run.options().contentChars(),
        List.of());
  }

  private static double fill(Run run, LongHistory history, Database database) {
    long start = System.nanoTime();
    history.fill(
        database,
        now -> run.say("writing history: %,d of %,d messages".formatted(now, history.messages())));
    double seconds = (System.nanoTime() - start) / 1e9;
    run.say("%,d messages written in %.0f s%n".formatted(history.messages(), seconds));
    return seconds;
  }

  private static Figure move(Run run, LongHistory history, Runnable move) {
    run.say("moving history to where the server keeps it");
    long start = System.nanoTime();
    move.run();
    double perSecond = history.messages() / ((System.nanoTime() - start) / 1e9);
    return Figure.more("moved", "moved by kodama history move", perSecond, "messages/s");
  }

  /**
   * @param moved the migration metric, or empty if history was not migrated
   */
  private Outcome measure(
      Run run, LongHistory history, Database database, double fillSeconds, List<Figure> moved) {
    int seconds = run.options().seconds().orElse(SECONDS);
    PageCheck check = new PageCheck(history, PAGE);
    SplittableRandom random = new SplittableRandom(SEED);
    long end = history.largeRoomMessages();
    long changedUpTo = moved.isEmpty() ? end : changedAndMoved(history);
    Supplier<@Nullable Long> anywhere = places(random, moved.isEmpty() ? 0 : changedUpTo, end);
    Supplier<@Nullable Long> amongChanged = places(random, 0, changedUpTo);
    URI api = run.target().apis().getFirst();
    try (PageReader reader = new PageReader(api, run.members().getFirst().token())) {
      int warmUp = run.warmUpSeconds(seconds);
      read(run, reader, check, anywhere, warmUp, "warming up");
      Scrape before = run.target().scrape();
      Cpu cpuBefore = run.target().cpu();
      Histogram places = read(run, reader, check, anywhere, seconds, "random places");
      Cpu cpuAfter = run.target().cpu();
      Scrape after = run.target().scrape();
      Histogram newest = read(run, reader, check, () -> null, seconds, "newest pages");
      if (moved.isEmpty()) {
        run.say("having the messages edited, answered and reacted to");
        history.change(database, changedUpTo);
      }
      read(run, reader, check, amongChanged, warmUp, "warming up");
      Histogram changed = read(run, reader, check, amongChanged, seconds, "changed messages");
      List<Figure> figures = new ArrayList<>(moved);
      figures.add(Figure.more("messages", "messages", (double) history.messages(), ""));
      figures.add(Figure.more("room", "in the room", (double) history.largeRoomMessages(), ""));
      figures(figures, "random", "random page", places);
      figures(figures, "newest", "newest page", newest);
      figures(figures, "changed", "page of changed messages", changed);
      double inServer = 1000 * after.quantileSince(before, SERVER_HISTOGRAM, 0.99);
      if (!Double.isNaN(inServer)) {
        figures.add(Figure.less("server_p99", "random page p99 in the server", inServer, "ms"));
      }
      figures.add(Figure.less("fill_seconds", "filled in", fillSeconds, "s"));
      figures.add(
          Figure.less("generator_cores", "generator", cpuAfter.generatorCores(cpuBefore), "cores"));
      figures.add(Figure.less("server_cores", "server", cpuAfter.serverCores(cpuBefore), "cores"));
      return new Outcome(
          figures,
          List.of(table(places, newest, changed)),
          List.of(),
          account(check, places.getTotalCount() + newest.getTotalCount() + changed.getTotalCount()),
          List.of(),
          List.of(
              "The messages were written straight into the store, every tenth or all to the room that is"
                  + " read; the table was then vacuumed. Nothing was sent: the account is that of"
                  + " the pages, each of which held exactly the messages of its place.",
              "With reactions and threads: two of three messages have reactions, one in ten begins"
                  + " a thread, one in twenty was edited.",
              "Times are those of the client, one page after the other on one kept connection: what"
                  + " the server took is less."));
    } catch (IOException e) {
      throw new ScenarioFailure("a page could not be read: " + e.getMessage());
    }
  }

  private static Histogram read(
      Run run,
      PageReader reader,
      PageCheck check,
      Supplier<@Nullable Long> place,
      double seconds,
      String what)
      throws IOException {
    Histogram micros = new Histogram(3);
    String room = run.rooms().getFirst().id();
    long end = System.nanoTime() + (long) (seconds * 1e9);
    long told = 0;
    for (long now = System.nanoTime();
        now < end || micros.getTotalCount() == 0;
        now = System.nanoTime()) {
      Long before = place.get();
      long start = System.nanoTime();
      byte[] body = reader.page(room, before, PAGE);
      micros.recordValue((System.nanoTime() - start) / 1000);
      check.check(body, before);
      if (now - told > 500_000_000) {
        told = now;
        run.say(
            "%s: %,d pages, p99 %.2f ms".formatted(what, micros.getTotalCount(), ms(micros, 99)));
      }
    }
    return micros;
  }

  private static double ms(Histogram micros, double percentile) {
    return micros.getValueAtPercentile(percentile) / 1000.0;
  }

  private static void figures(List<Figure> figures, String name, String label, Histogram micros) {
    for (int percentile : new int[] {50, 95, 99}) {
      figures.add(
          Figure.less(
              name + "_p" + percentile, label + " p" + percentile, ms(micros, percentile), "ms"));
    }
  }

  private static Table table(Histogram places, Histogram newest, Histogram changed) {
    List<List<String>> rows =
        List.of(
            row("random places", places),
            row("newest", newest),
            row("random places, with reactions and threads", changed));
    return new Table(
        "Pages of %d, by the client's clock, ms".formatted(PAGE),
        List.of("", "pages", "p50", "p95", "p99", "p99.9", "max"),
        rows);
  }

  private static List<String> row(String name, Histogram micros) {
    List<String> row = new ArrayList<>(List.of(name, Numbers.text(micros.getTotalCount())));
    for (double percentile : new double[] {50, 95, 99, 99.9, 100}) {
      row.add(Numbers.text(ms(micros, percentile)));
    }
    return row;
  }

  private static Reconciliation account(PageCheck check, long pages) {
    return new Reconciliation(
        0, 0, check.messages(), 0, 0, Map.of(), Map.of("pages measured", pages), check.problems());
  }
}
