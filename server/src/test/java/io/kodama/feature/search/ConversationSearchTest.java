package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.search.CloseMatchVerifier.CloseMatch;
import io.kodama.feature.search.SearchService.ClosePage;
import io.kodama.feature.search.SearchService.Order;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.SearchQueryParser;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.TestJobs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how authors and nearby messages affect close matches. */
class ConversationSearchTest {

  private static final RoomId ROOM = new RoomId(50);
  private static final RoomId OTHER = new RoomId(60);

  private final MemorySearchStore store = new MemorySearchStore();
  private SearchIndex index;
  private SearchIndexer indexer;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    index = new LuceneIndexDirectory(folder).open(0);
    var throttle = new IndexThrottle(() -> 0, () -> 0, _ -> {});
    indexer =
        new SearchIndexer(
            store, index, TestJobs.unguarded(), InstantSource.system(), throttle, Duration.ZERO);
    smallTalk(200);
  }

  @AfterEach
  void close() throws IOException {
    indexer.close();
    index.close();
  }

  private void smallTalk(int count) {
    IntStream.range(0, count)
        .forEach(_ -> say("Tom", "what did they say about the day, when is it"));
  }

  private long say(String author, String text) {
    store.appendFrom(author, ROOM, text);
    return store.room(ROOM).lastKey();
  }

  private void reply(String author, long root, String text) {
    store
        .room(ROOM)
        .compute(
            say(author, text),
            (_, message) -> message.with(new Placement(null, root, false, false), List.of()));
  }

  /** Returns the close matches. The context of one follows it in brackets. */
  private List<String> found(String query) throws IOException {
    indexer.runOnce();
    index.refresh();
    return foundWithoutIndexing(query);
  }

  private List<String> foundWithoutIndexing(String query) throws IOException {
    ClosePage page =
        new SearchService(
                store,
                () -> new IndexGeneration(0, index, indexer).beginSearch(SearchLimits.forQueries()))
            .searchClose(
                MemorySearchStore.ANN,
                SearchQueryParser.parse(query, ZoneOffset.UTC, Instant.EPOCH),
                Order.NEWEST,
                null,
                true,
                20);
    return page.close().stream().map(ConversationSearchTest::describe).toList();
  }

  private static String describe(CloseMatch match) {
    CloseMatch context = match.context();
    return match.message().content()
        + (context == null ? "" : " [" + context.message().content() + "]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "what did Mei say about the estimates",
        "what did mei say about the estimates",
        "Tanaka estimates",
        "Mei Tanaka estimates",
        "Mei's estimates",
        "Meis estimates",
        "@mei estimates"
      })
  void shouldRankTheNamedAuthorBeforeMentionsAndOthers(String query) throws IOException {
    say("Mei Tanaka", "The estimate is late");
    smallTalk(3);
    say("Ken", "The estimate from Mei Tanaka");
    smallTalk(3);
    say("Ken", "The estimate is high");
    smallTalk(3);
    say("Mei Tanaka", "Good morning");

    assertThat(found(query))
        .containsExactly(
            "The estimate is late", "The estimate from Mei Tanaka", "The estimate is high");
  }

  @ParameterizedTest
  @ValueSource(strings = {"佐藤さんが言っていた見積", "昨日佐藤様の見積", "佐藤くん 見積", "見積は佐藤氏", "佐藤の見積"})
  void shouldFavorAnAuthorInJapanese(String query) throws IOException {
    say("佐藤 花子", "見積を送りました");
    smallTalk(3);
    say("鈴木 一郎", "見積をください");
    say("鈴木 一郎", "田中さんが言っていた");

    assertThat(found(query)).startsWith("見積を送りました", "見積をください");
  }

  @Test
  void shouldFindAnOldMessageOfTheAuthorAmongManyBetterOnes() throws IOException {
    say("Mei", "An invoice");
    IntStream.range(0, 300).forEach(_ -> say("Ken", "The invoice"));

    assertThat(found("Mei's invoice")).startsWith("An invoice");
    assertThat(found("Mei's invoice -from:ann -an")).doesNotContain("An invoice");
  }

  @Test
  void shouldPreferWhatTheAuthorWroteAboutThemselves() throws IOException {
    say("Mei", "My birthday is soon");
    smallTalk(5);
    say("Mei", "His birthday is soon");
    smallTalk(5);

    assertThat(found("when is Mei's birthday"))
        .containsExactly("My birthday is soon", "His birthday is soon");
  }

  @Test
  void shouldKeepAMessageThatOnlyMentionsTheName() throws IOException {
    say("Mei", "The estimate");
    smallTalk(3);
    say("Ken", "Ask Mei");

    assertThat(found("Mei estimates")).containsExactly("The estimate", "Ask Mei");
  }

  @Test
  void shouldFindNothingByAnAuthorIfTheSubjectIsAbsent() throws IOException {
    say("Mei", "What about the day");

    assertThat(found("what did Mei say about the quokka")).isEmpty();
  }

  @Test
  void shouldTreatACommonWordAsANameOnlyIfTheQueryMarksIt() throws IOException {
    say("Will", "Launch soon");
    smallTalk(5);
    IntStream.range(0, 30).forEach(_ -> say("Ken", "It will rain"));
    smallTalk(5);
    say("Ken", "Launch now");
    smallTalk(5);

    assertThat(found("when will the launch be")).startsWith("Launch now");
    assertThat(found("when is Will's launch")).startsWith("Launch soon");
  }

  @Test
  void shouldIgnoreAnAuthorWhoWroteOnlyInOtherRooms() throws IOException {
    say("Ken", "The estimate");
    smallTalk(3);
    say("Ken", "Ask Mei");
    List<String> before = found("Mei's estimates");

    store.hiddenRooms.add(OTHER);
    IntStream.range(0, 500).forEach(_ -> store.appendFrom("Mei", OTHER, "Which estimate?"));

    assertThat(found("Mei's estimates")).isEqualTo(before).hasSize(2);
  }

  @Test
  void shouldNotRankByRareFunctionWordsAndShouldMatchInflections() throws IOException {
    say("Ken", "Which would those be, and why does it");
    smallTalk(5);
    say("Mei", "We played");

    assertThat(found("which would those be playing")).containsExactly("We played");
  }

  @Test
  void shouldFindAnAnswerByTheWordsOfItsQuestion() throws IOException {
    say("Ken", "Where is the projector?");
    say("Ken", "I need it");
    say("Mei", "In room 4");
    say("Tom", "Lunch is here");
    say("鈴木", "駐車場はどこですか");
    say("佐藤", "裏にあります");

    assertThat(found("projector")).containsExactly("In room 4 [Where is the projector?]");
    assertThat(found("what did Mei say about the projector"))
        .contains("In room 4 [Where is the projector?]");
    assertThat(found("駐車場")).containsExactly("裏にあります [駐車場はどこですか]");
  }

  @Test
  void shouldNotTreatAStatementOrALinkAsAQuestion() throws IOException {
    say("Ken", "The projector is at https://example.com/map?room=4");
    say("Mei", "Good morning");

    assertThat(found("projector")).isEmpty();
  }

  @Test
  void shouldApplyFiltersToTheAnswerAndExclusionsToBoth() throws IOException {
    say("Ken", "Where is the old projector?");
    store.append(ROOM, "In room 4");

    assertThat(found("projector from:ann"))
        .containsExactly("In room 4 [Where is the old projector?]");
    for (String query :
        List.of("projector -from:ann", "projector -room", "projector -old", "\"projector\"")) {
      assertThat(found(query)).as(query).isEmpty();
    }
  }

  @Test
  void shouldTakeNeighborsFromTheSameThreadOrFromTheRoom() throws IOException {
    long root = say("Tom", "Offsite");
    smallTalk(3);
    reply("Ken", root, "Who has the tickets?");
    say("Ken", "Where is the projector?");
    reply("Mei", root, "I do");
    say("Mei", "In room 4");
    long question = say("Ken", "Which caterer?");
    say("Tom", "Good morning");
    reply("Mei", question, "Luigi");

    assertThat(found("tickets")).containsExactly("I do [Who has the tickets?]");
    assertThat(found("projector")).containsExactly("In room 4 [Where is the projector?]");
    assertThat(found("caterer")).containsExactly("Luigi [Which caterer?]");
  }

  @Test
  void shouldRankAMessageByItsNeighborOnlyWhileThatExists() throws IOException {
    long neighbor = say("Ken", "Next is the Zanzibar trip, for the whole team and for a week");
    say("Mei", "Budget one");
    smallTalk(3);
    say("Mei", "Budget two");
    assertThat(found("zanzibar budget")).containsSubsequence("Budget one", "Budget two");

    store.delete(ROOM, neighbor);

    assertThat(found("zanzibar budget")).containsExactly("Budget two", "Budget one");
  }

  @Test
  void shouldNotFindAnAnswerByAQuestionThatWasDeletedOrEdited() throws IOException {
    long deleted = say("Ken", "Where is the projector?");
    say("Mei", "In room 4");
    smallTalk(3);
    long edited = say("Ken", "Which projector?");
    say("Mei", "The new one");
    assertThat(found("projector"))
        .contains("In room 4 [Where is the projector?]", "The new one [Which projector?]");

    store.delete(ROOM, deleted);
    store.edit(ROOM, edited, "Which laptop?");

    assertThat(foundWithoutIndexing("projector")).isEmpty();
    assertThat(found("projector")).isEmpty();
  }

  @Test
  void shouldFindThePastTenseOfAnIrregularVerb() throws IOException {
    say("Mei", "we bought a new kettle");
    smallTalk(10);
    say("Mei", "the kettle is empty");

    assertThat(found("when did they buy the kettle")).startsWith("we bought a new kettle");
  }

  @Test
  void shouldFindAllOtherWordsDespiteAMisspelledName() throws IOException {
    for (int i = 0; i < 30; i++) {
      List.of("lunch is ready", "all the best", "old friends").forEach(text -> say("Tom", text));
    }
    smallTalk(10);
    say("Elise", "a lovely lunch with my best friends");

    assertThat(found("When did Eliza have lunch with her best friends?"))
        .startsWith("a lovely lunch with my best friends");
  }
}
