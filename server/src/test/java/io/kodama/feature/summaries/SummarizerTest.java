package io.kodama.feature.summaries;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.feature.models.ModelException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SummarizerTest {
  private static final String[] WORDS = {"tea ", "見積", "😀", "\"quoted\" ", "x", "a\\b "};

  static LongStream seeds() {
    return LongStream.range(0, 25);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldSplitIntoFittingPartsWithAllTextInOrder(long seed) {
    Random random = new Random(seed);
    List<Entry> messages = conversation(random);
    int context = random.nextInt(400, 20_000);
    Splitter splitter = splitter(context);

    List<List<Entry>> parts = splitter.split(messages);

    assertThat(parts)
        .allSatisfy(part -> assertThat(size(part)).isBetween(1, context))
        .allSatisfy(part -> assertThat(part).hasSizeLessThanOrEqualTo(Splitter.MAX_ENTRIES));
    List<Entry> pieces = parts.stream().flatMap(List::stream).toList();
    assertThat(pieces.stream().map(piece -> piece.seqs().getFirst()).toList()).isSorted();
    assertThat(texts(pieces)).isEqualTo(texts(messages));
    assertThat(pieces).allMatch(p -> StandardCharsets.UTF_8.newEncoder().canEncode(p.text()));
    List<List<Entry>> shorter = splitter.split(messages.subList(0, messages.size() - 1));
    assertThat(parts.subList(0, shorter.size() - 1))
        .isEqualTo(shorter.subList(0, shorter.size() - 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldSendAllTextAndKeepCitationsIfTheEstimateIsWrong(long seed) {
    Random random = new Random(seed);
    List<Entry> messages = conversation(random);
    int actualContext = random.nextInt(1_000, 6_000);
    List<Entry> accepted = new ArrayList<>();

    List<Point> points =
        summarize(
            messages,
            splitter(random.nextInt(1_000, 20_000)),
            part -> {
              if (size(part) > actualContext) {
                return new Answer.TooLong();
              }
              part.stream().filter(entry -> entry.author() != null).forEach(accepted::add);
              return citing(
                  part.stream().flatMap(e -> e.seqs().stream()).distinct().sorted().toList());
            });

    assertThat(accepted.stream().flatMap(entry -> entry.seqs().stream()).distinct())
        .hasSameSizeAs(messages);
    assertThat(points.stream().flatMap(point -> point.seqs().stream()).distinct())
        .hasSameSizeAs(messages);
    assertThat(accepted.stream().mapToInt(entry -> entry.text().length()).sum())
        .isEqualTo(messages.stream().mapToInt(entry -> entry.text().length()).sum());
  }

  @Test
  void shouldListAllPointsIfCombiningCannotShortenThem() {
    List<Entry> messages =
        LongStream.rangeClosed(1, 9).mapToObj(seq -> Entry.ofMessage(seq, "Ann", "Hi")).toList();

    List<Point> points =
        summarize(
            messages,
            new Splitter(part -> part.size() == 1),
            part -> citing(part.getFirst().seqs()));

    assertThat(points).hasSize(9);
  }

  @Test
  void shouldFailAfterFewCallsIfTheModelRejectsEverything() {
    List<List<Entry>> calls = new ArrayList<>();

    assertThatThrownBy(
            () ->
                summarize(
                    conversation(new Random(1)),
                    splitter(8_000),
                    part -> {
                      calls.add(part);
                      return new Answer.TooLong();
                    }))
        .isInstanceOf(ModelException.class);
    assertThat(calls).hasSizeLessThan(30);
  }

  /** Repeats the request like a client. Each call completes between two requests. */
  private static List<Point> summarize(
      List<Entry> messages, Splitter splitter, Function<List<Entry>, Answer> model) {
    Map<List<Entry>, Answer> cache = new HashMap<>();
    List<List<Entry>> started = new ArrayList<>();
    Summarizer summarizer =
        new Summarizer(
            splitter,
            part -> {
              if (cache.containsKey(part)) {
                return completedFuture(cache.get(part));
              }
              started.add(part);
              return new CompletableFuture<>();
            });
    while (true) {
      if (summarizer.advance(messages) instanceof Summarizer.Done(var points)) {
        return points;
      }
      assertThat(started).hasSizeBetween(1, Summarizer.MAX_CALLS);
      started.forEach(part -> cache.computeIfAbsent(part, model));
      started.clear();
    }
  }

  private static Answer citing(List<Long> seqs) {
    return new Answer.Points(List.of(new Point("point", "Tea", seqs)));
  }

  private static Splitter splitter(int context) {
    return new Splitter(part -> size(part) <= context);
  }

  private static int size(List<Entry> part) {
    return new Prompt("English", 7, part).input().length();
  }

  private static Map<List<Long>, String> texts(List<Entry> entries) {
    return entries.stream().collect(groupingBy(Entry::seqs, mapping(Entry::text, joining())));
  }

  private static List<Entry> conversation(Random random) {
    return LongStream.rangeClosed(1, random.nextInt(2, 200))
        .mapToObj(
            seq ->
                Entry.ofMessage(
                    seq,
                    "Ann",
                    random
                        .ints(random.nextInt(40) == 0 ? 2_000 : 8, random.nextInt(2), WORDS.length)
                        .mapToObj(index -> WORDS[index])
                        .collect(joining())))
        .toList();
  }
}
