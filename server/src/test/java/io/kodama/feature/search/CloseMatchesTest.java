package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.CloseMatchVerifier.CloseMatch;
import io.kodama.feature.search.CloseMatchVerifier.FileMatch;
import io.kodama.feature.search.SearchService.ClosePage;
import io.kodama.feature.search.SearchService.Order;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.feature.search.index.SearchQueryParser;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.model.FileId;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.TestJobs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests close matches from the query parser, through a real index, to their highlights. */
class CloseMatchesTest {

  private static final RoomId ROOM = new RoomId(50);
  private static final RoomId OTHER = new RoomId(60);

  /** A query, and the message that it finds first, with the expected highlights. */
  private static final String EXAMPLES =
      """
      invoices | The «invoice» was approved yesterday
      invoice approval | The «invoice» was «approved» yesterday
      invocie | The «invoice» was approved yesterday
      who approved the invoice | The «invoice» was «approved» yesterday
      nvoice | The «invoice» was approved yesterday
      travel policy | New «travel» «policies» are on the wiki
      wifi | Guest «Wi-Fi» is down
      log in failures | Two «login» «failures» today
      crashes | The «crash» rate went up
      bugs | One «bug» remains
      when do we launch | We «launch» 2.0 on Thursday
      colour printer | The «color» «printer» is jammed
      経費精算 | «経費»の«精算»は月末までです
      見積もり | «見積»書を送りました
      見積書 送る | «見積書»を«送»りました
      サーバー | «サーバ»を再起動しました
      打ち合わせ | 明日の«打合»せは10時から
      申込期限 | «申»し«込»みの«期限»は金曜です
      Rechnungen | Die «Rechnung» ist bezahlt
      Urlaubsantrag | Der «Antrag» auf «Urlaub» liegt vor
      facturas vencidas | La «factura» está «vencida»
      réunions annulées | La «réunion» est «annulée»
      orçamentos aprovados | O «orçamento» foi «aprovado»
      umowy najmu | «Umowa» «najmu» jest gotowa
      hop dong thue nha o dau | «Hợp» «đồng» «thuê» «nhà» đã ký
      회의실은 어디인가요 | «회의실»을 예약했습니다
      بالميزانيات | تمت مراجعة «الميزانية»
      谁批准了预算 | 经理已经«批准»«预算»
      会议记录 | «會議記錄»已上傳
      """;

  /** A query and a text, with the expected highlights if it matches. ¶ is a line break. */
  private static final String SEPARATORS =
      """
      1234567 | Total «1,234,567» yen
      1234567 | Summe «1.234.567»,89
      1234567 | Total «1\u00A0234\u00A0567» €
      1234567 | Total «12,34,567»
      1234567 | 合計«１，２３４，５６７»円
      1,234,567 | Total «1234567» yen
      1,234,567 | Total «1,234,567» yen
      1,234,567 | Total «1'234'567» CHF
      1,234,567.89 | Total «1234567.89»
      "total 1234567 yen" | «Total 1,234,567 yen»
      "1,234,567" | Total «1234567»
      1,234 | Order 12345
      375 | Share 37.5
      2026-04-17 | From 2026-01-17 to «2026-04-17»
      2026-04-17 | Due «20260417»
      2026-04-17 | From 2026-05-17 to 2025-04-01
      20260417 | Due «2026/4/17»
      17042026 | Due «17.04.2026»
      2026年6月30日 | 期限は«2026年6月30日»です
      2026-06-30 | 期限は«2026年6月30日»です
      2026年6月30日 | Due «2026-06-30»
      "14:45" | At «14:45» sharp
      "14:45" | Room 1445
      37.5% | 5 of 37 are «37.5%»
      2.14 | Release v«2.14»
      "INV-004711" | Paid «INV-004711»
      INV004711 | Paid «INV-004711»
      "INV-004711" | Paid «INV004711»
      0312345678 | Call «03-1234-5678»
      請求書 | 御中 «請　求　書» 第一号
      "請求書" | «請 求 書»
      氏名 | «氏　　名» 山田太郎
      confidential | «C O N F I D E N T I A L»
      "top secret" | «T O P  S E C R E T»
      ya | Juan y a Marta
      "cross-border" | Our «cross-¶border» trade
      "well-known cross-border" | A «well-known cross-¶border» case
      crossborder | Our «cross-¶border» trade
      "the invoice" | Pay «the in-¶voice» now
      "resign" | Please re-sign it
      """;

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
  }

  @AfterEach
  void close() throws IOException {
    indexer.close();
    index.close();
  }

  /** Appends messages that consist of function words and a number. */
  private void appendSmallTalk(int count) {
    List<String> words =
        List.of(
            "the", "is", "was", "we", "do", "when", "who", "what", "on", "in", "of", "です", "ました",
            "は");
    Random random = new Random(1);
    for (int i = 0; i < count; i++) {
      store.append(
          ROOM,
          Stream.generate(() -> Fuzz.pick(random, words)).limit(4).collect(Collectors.joining(" "))
              + " n"
              + i);
    }
  }

  private void append(String... texts) {
    Stream.of(texts).forEach(text -> store.append(ROOM, text));
  }

  private void reply(long rootSeq, String text) {
    store.append(
        ROOM, text, message -> message.with(new Placement(null, rootSeq, false, false), List.of()));
  }

  private MessagePosition appendFiles(String text, long... ids) {
    return store.appendFiles(ROOM, text, ids);
  }

  private ClosePage search(String query, int limit) throws IOException {
    indexer.runOnce();
    index.refresh();
    return searchWithoutIndexing(query, limit);
  }

  private ClosePage searchWithoutIndexing(String query, int limit) throws IOException {
    return new SearchService(
            store,
            () -> new IndexGeneration(0, index, indexer).beginSearch(SearchLimits.forQueries()))
        .searchClose(MemorySearchStore.ANN, parse(query), Order.NEWEST, null, true, limit);
  }

  private static SearchQuery parse(String query) {
    return SearchQueryParser.parse(query, ZoneOffset.UTC, Instant.EPOCH);
  }

  /** Returns the close matches, with their highlights in «». */
  private List<String> found(String query) throws IOException {
    return search(query, 50).close().stream().map(CloseMatchesTest::mark).toList();
  }

  private static String mark(CloseMatch match) {
    StringBuilder text = new StringBuilder(mark(match.message().content(), match.matches()));
    for (FileMatch file : match.files()) {
      text.append(
          " [%s, page %d: %s]"
              .formatted(
                  file.file(), file.page(), mark(file.excerpt().text(), file.excerpt().matches())));
    }
    return text.toString();
  }

  private static String mark(String original, List<Span> spans) {
    StringBuilder text = new StringBuilder(original);
    for (Span span : spans.reversed()) {
      text.insert(original.offsetByCodePoints(0, span.to()), '»')
          .insert(original.offsetByCodePoints(0, span.from()), '«');
    }
    return text.toString();
  }

  @Test
  void shouldFindOldMessagesInEveryLanguage() throws IOException {
    List<List<String>> examples =
        EXAMPLES.lines().map(line -> List.of(line.split(" \\| ", 2))).toList();
    examples.stream()
        .map(example -> example.getLast().replaceAll("[«»]", ""))
        .distinct()
        .forEach(this::append);
    appendSmallTalk(3_000);

    List<String> results = new ArrayList<>();
    for (List<String> example : examples) {
      results.add(
          example.getFirst() + " | " + found(example.getFirst()).stream().findFirst().orElse(""));
    }

    assertThat(results).containsExactlyElementsOf(EXAMPLES.lines().toList());
  }

  @Test
  void shouldFindNothingForRandomLettersOrOnlyCommonWords() throws IOException {
    append(
        "The invoice was approved yesterday",
        "Order 12345 has shipped",
        "Yes, that works",
        "経費の精算は月末までです");
    assertThat(found("nobody said that")).isEmpty();
    for (int messages : List.of(30, 1_000)) {
      appendSmallTalk(messages);
      for (String query :
          List.of(
              "xqzvbk",
              "yesqx",
              "workzx",
              "kjhsdf wpeoir",
              "what is the quokka",
              "when do we migrate",
              "12346",
              "ぬゑへむ",
              "宇宙船は何ですか")) {
        assertThat(found(query)).as(query).isEmpty();
      }
    }
  }

  @Test
  void shouldNotMatchARareFunctionWordIfTheSubjectIsAbsent() throws IOException {
    append("Why not", "Welche Farbe", "She would", "The demo moved");
    appendSmallTalk(300);

    for (String query : List.of("why is the quokka", "welche ist die Quokka", "was she a quokka")) {
      assertThat(found(query)).as(query).isEmpty();
    }
    assertThat(found("when is the demo")).containsExactly("The «demo» moved");
    assertThat(found("was the quokka demo moved")).containsExactly("The «demo» «moved»");
  }

  @Test
  void shouldFindOtherFormsOfACommonWord() throws IOException {
    IntStream.range(0, 60).forEach(i -> append("invoice " + (100 + i)));

    assertThat(found("invoices")).hasSize(50).startsWith("«invoice» 159");
  }

  @Test
  void shouldAddOnlyFilesToAFullPageOfExactMatches() throws IOException {
    append("One budget");
    store.fileTexts.put(appendFiles("Plan", 1), new FileId(1), List.of("Two budgets"));
    IntStream.range(0, 20).forEach(i -> append("budgets " + i));

    assertThat(found("budgets"))
        .containsExactlyInAnyOrder("One «budget»", "Plan [1, page 1: Two «budgets»]");
    assertThat(search("budgets", 10).close())
        .extracting(CloseMatchesTest::mark)
        .containsExactly("Plan [1, page 1: Two «budgets»]");
  }

  @Test
  void shouldKeepFiltersQuotesAndExclusionsStrict() throws IOException {
    append("draft invoice for the café", "final invoice for the cafe", "invoice, final");
    store.append(OTHER, "another invoice");

    assertThat(found("invoices in:room60")).containsExactly("another «invoice»");
    assertThat(found("invoices -final -another")).containsExactly("draft «invoice» for the café");
    assertThat(found("invoices \"café\"")).containsExactly("draft «invoice» for the «café»");
    assertThat(found("invoices -\"the cafe\" in:room50")).hasSize(2);
    for (String query :
        List.of(
            "\"invoices\"",
            "invoices from:nobody",
            "invoices has:file",
            "invoices after:2020-01-01")) {
      assertThat(found(query)).as(query).isEmpty();
    }
  }

  @Test
  void shouldCheckCandidatesAgainstTheStore() throws IOException {
    append("invoice one", "invoice two", "invoice three");
    assertThat(found("invoices")).hasSize(3);

    store.edit(ROOM, 1, "receipt one");
    store.delete(ROOM, 2);

    assertThat(searchWithoutIndexing("invoices", 50).close())
        .extracting(CloseMatchesTest::mark)
        .containsExactly("«invoice» three");
  }

  @Test
  void shouldNotDependOnOtherRoomsOrDeletedMessages() throws IOException {
    append("the merger plan", "a merge request", "the salary review", "celery soup");
    appendSmallTalk(100);
    List<String> queries = List.of("merger salary", "mergr", "salery", "zanzibar plan", "zanzibr");
    List<List<String>> before = new ArrayList<>();
    for (String query : queries) {
      before.add(found(query));
    }

    store.hiddenRooms.add(OTHER);
    IntStream.range(0, 200).forEach(_ -> store.append(OTHER, "merger mergr salery zanzibar"));
    append("merger mergr salery");
    indexer.runOnce();
    store.delete(ROOM, store.room(ROOM).lastKey());

    for (String query : queries) {
      assertThat(found(query)).as(query).isEqualTo(before.get(queries.indexOf(query)));
    }
  }

  /** Beyond 1,000 rooms, and with most of the messages, the searched ones are found differently. */
  @Test
  void shouldSearchOnlyTheUsersRoomsHoweverManyTheyAre() throws IOException {
    store.hiddenRooms.add(OTHER);
    store.append(OTHER, "hidden invoice");
    append("own invoice");
    for (int rooms : List.of(0, 10, 1_001)) {
      IntStream.range(0, rooms).forEach(i -> store.append(new RoomId(1_000 + i), "hello"));
      store.append(OTHER, "unvoice");

      // If the hidden "unvoice" counted, its first letter could not be a typo.
      assertThat(found("unvoice")).as(rooms + " rooms").containsExactly("own «invoice»");
    }
  }

  @Test
  void shouldNotLetWordsOfOtherRoomsDisplaceAWordForm() throws IOException {
    append("The invoice was approved");
    store.hiddenRooms.add(OTHER);
    for (int i = 0; i < 6_000; i += 100) {
      store.append(
          OTHER,
          IntStream.range(i, i + 100)
              .mapToObj(n -> "invoica" + n)
              .collect(Collectors.joining(" ")));
    }

    assertThat(found("invoicing")).containsExactly("The «invoice» was approved");
  }

  @Test
  void shouldMatchAReplyTogetherWithItsFirstMessage() throws IOException {
    append("The GPX import is slow");
    reply(1, "It looks up each elevation");
    reply(1, "Thanks");
    IntStream.range(0, 300).forEach(i -> append("elevation " + i));
    IntStream.range(0, 30).forEach(i -> append("GPX " + i));

    ClosePage page = search("GPX elevation", 50);

    assertThat(mark(page.close().getFirst())).isEqualTo("It looks up each «elevation»");
    assertThat(page.threads())
        .extracting(CloseMatchesTest::mark)
        .containsExactly("The «GPX» import is slow");
    assertThat(found("GPX elevation")).doesNotContain("Thanks");
  }

  @Test
  void shouldFindTheBestPassageOfEachFile() throws IOException {
    MessagePosition old = appendFiles("Old", 1);
    store.fileTexts.put(old, new FileId(1), List.of("吾輩は猫である", "Die Jahresrechnung folgt"));
    assertThat(found("吾輩")).containsExactly("Old [1, page 1: «吾輩»は猫である]");
    assertThat(found("Rechnung")).containsExactly("Old [1, page 2: Die Jahres«rechnung» folgt]");

    MessagePosition message = appendFiles("Contracts", 2, 3);
    assertThat(found("penalty clause")).isEmpty();
    store.fileTexts.put(
        message, new FileId(3), List.of("A clause", "Nothing", "The penalties\nclause", "Draft"));
    store.fileTexts.put(message, new FileId(2), List.of("No penalty"));

    assertThat(found("penalty clause"))
        .containsExactly(
            "Contracts [3, page 3: The «penalties» «clause»] [2, page 1: No «penalty»]");
    assertThat(search("penalty", 50).exact().found()).isEmpty();
    assertThat(found("\"a clause\"")).containsExactly("Contracts [3, page 1: «A clause»]");
    assertThat(found("contracts draft")).containsExactly("«Contracts» [3, page 4: «Draft»]");
    assertThat(found("\"clause a\"")).isEmpty();
    assertThat(found("penalty -draft")).isEmpty();

    store.edit(ROOM, message.seq(), "Edited");
    assertThat(found("draft")).containsExactly("Edited [3, page 4: «Draft»]");
    store.delete(ROOM, message.seq());
    assertThat(found("draft")).isEmpty();
  }

  @Test
  void shouldNotMatchAMessageByTheWordsOfABlockedFile() throws IOException {
    appendSmallTalk(100);
    store.fileTexts.put(appendFiles("The invoice", 1), new FileId(1), List.of("Zanzibar invoice"));
    assertThat(found("the zanzibar")).hasSize(1);

    store.fileTexts.blocked.add(new FileId(1));

    assertThat(found("the zanzibar")).isEmpty();
    assertThat(found("invoices")).containsExactly("The «invoice»");
  }

  @Test
  void shouldIndexANewUploadBeforeABacklogOfOldFiles() throws IOException {
    List<MessagePosition> messages =
        IntStream.rangeClosed(1, 600).mapToObj(id -> appendFiles("Report", id)).toList();
    indexer.runOnce();
    for (int id = 1; id < messages.size(); id++) {
      store.fileTexts.put(messages.get(id - 1), new FileId(id), List.of("Minutes"));
    }

    store.fileTexts.recent.add(messages.getLast());
    store.fileTexts.put(messages.getLast(), new FileId(600), List.of("Budget"));

    assertThat(found("budget")).containsExactly("Report [600, page 1: «Budget»]");
    assertThat(store.fileTexts.reads).startsWith(600L).hasSize(600);
  }

  @Test
  void shouldCombineTheChunksOfALongFile() throws IOException {
    List<String> passages = new ArrayList<>(Collections.nCopies(100, "lorem ipsum ".repeat(80)));
    passages.set(0, "The penalty");
    passages.set(99, "A final clause");
    store.fileTexts.put(appendFiles("Contract", 1), new FileId(1), passages);

    assertThat(found("\"the penalty\" \"final clause\"")).hasSize(1);
    assertThat(found("clause")).containsExactly("Contract [1, page 100: A final «clause»]");
    assertThat(found("penalty -clause")).isEmpty();
    assertThat(search("in:room50", 50).exact().found()).hasSize(1);
    assertThat(index.messageCount()).isEqualTo(1);
  }

  @Test
  void shouldMatchWithAndWithoutSeparatorsInMessagesAndFiles() throws IOException {
    List<List<String>> examples =
        SEPARATORS.lines().map(line -> List.of(line.split(" \\| ", 2))).toList();
    for (int i = 0; i < examples.size(); i++) {
      RoomId room = new RoomId(100 + i);
      String text = examples.get(i).getLast().replaceAll("[«»]", "").replace('¶', '\n');
      store.append(room, text);
      store.fileTexts.put(
          store.appendFiles(room, "File", i + 1), new FileId(i + 1), List.of("Cover", text));
    }

    SoftAssertions softly = new SoftAssertions();
    for (int i = 0; i < examples.size(); i++) {
      String query = examples.get(i).getFirst();
      String expected = examples.get(i).getLast();
      ClosePage page = search(query + " in:room" + (100 + i), 50);
      List<String> inMessages =
          page.exact().found().stream()
              .map(found -> mark(found.message().content(), found.matches()))
              .toList();
      List<String> inFiles =
          page.close().stream()
              .flatMap(match -> match.files().stream())
              .map(file -> mark(file.excerpt().text(), file.excerpt().matches()).replace("»«", ""))
              .toList();
      List<String> matching = expected.contains("«") ? List.of(expected) : List.of();
      softly.assertThat(inMessages).as(query).isEqualTo(replace(matching, '\n'));
      softly.assertThat(inFiles).as(query + " in a file").isEqualTo(replace(matching, ' '));
    }
    softly.assertAll();
  }

  private static List<String> replace(List<String> texts, char lineBreak) {
    return texts.stream().map(text -> text.replace('¶', lineBreak)).toList();
  }

  @Test
  void shouldCutAnExcerptAroundItsMatches() throws IOException {
    String filler = "🌲 lorem ipsum ".repeat(25);
    store.fileTexts.put(
        appendFiles("Notes", 1), new FileId(1), List.of("tax " + filler + "tax refund " + filler));

    Excerpt excerpt = search("tax refund", 50).close().getFirst().files().getFirst().excerpt();

    assertThat(excerpt.text().codePoints()).hasSize(Excerpt.MAX_LENGTH);
    assertThat(mark(excerpt.text(), excerpt.matches())).contains("ipsum «tax» «refund» 🌲");
  }

  @Test
  void shouldAcceptAnyQuery() throws IOException {
    List<String> tokens =
        List.of(
            " ",
            " ",
            "-",
            "\"",
            "a",
            "word",
            "Überweisung",
            "ﷺ",
            "㌔",
            "½",
            "e\u0301",
            "𠮷",
            "𐐀𐐁",
            "打",
            "ち",
            "ー",
            "ｶﾞ",
            "會",
            "한",
            "الكتاب",
            "👍",
            "+",
            "12",
            ",345",
            "2026年6月3日",
            "-\n",
            "請 求",
            "\0");
    Random random = new Random(1);
    for (long i = 1; i <= 100; i++) {
      store.fileTexts.put(
          appendFiles("x" + Fuzz.randomText(random, tokens, 12), i),
          new FileId(i),
          List.of(Fuzz.randomText(random, tokens, 40), "ﷺ".repeat(1_000)));
    }
    for (int i = 0; i < 200; i++) {
      String query = Fuzz.randomText(random, tokens, i % 50 == 0 ? 300 : 8);
      assertThat(found(query)).as(query).allMatch(result -> result.contains("«"));
    }
  }
}
