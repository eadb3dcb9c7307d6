package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.CloseMatchVerifier.CloseMatch;
import io.kodama.feature.search.CloseMatchVerifier.FileMatch;
import io.kodama.feature.search.SearchIndexManager.ActiveIndex;
import io.kodama.feature.search.SearchService.ClosePage;
import io.kodama.feature.search.SearchService.Order;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.feature.search.index.SearchQueryParser;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

  private final MemorySearchStore store = new MemorySearchStore();
  private SearchIndex index;
  private SearchIndexer indexer;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    index = new LuceneIndexDirectory(folder).open(0);
    var throttle = new IndexThrottle(() -> 0, () -> 0, _ -> {});
    indexer = new SearchIndexer(store, index, InstantSource.system(), throttle, Duration.ZERO);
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
    List<Attachment> files =
        Arrays.stream(ids)
            .mapToObj(
                id ->
                    new Attachment(
                        new FileId(id), "scan.pdf", "application/pdf", 1, null, null, List.of()))
            .toList();
    return store.append(ROOM, text, message -> message.with(files));
  }

  private ClosePage search(String query, int limit) throws IOException {
    indexer.runOnce();
    index.refresh();
    return searchWithoutIndexing(query, limit);
  }

  private ClosePage searchWithoutIndexing(String query, int limit) throws IOException {
    return new SearchService(store, () -> new ActiveIndex(index, true))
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
    MessagePosition old = appendFiles("Old", 1);
    MessagePosition upload = appendFiles("New", 2);
    indexer.runOnce();
    IntStream.range(0, 500)
        .forEach(_ -> store.fileTexts.put(old, new FileId(1), List.of("Minutes")));
    indexer.runOnce();

    store.fileTexts.recent.add(upload);
    store.fileTexts.put(upload, new FileId(2), List.of("Budget"));

    assertThat(found("budget")).containsExactly("New [2, page 1: «Budget»]");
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
