package io.kodama.feature.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.MessagePosition;
import io.kodama.feature.attachments.TestFileTexts;
import io.kodama.feature.search.FileTextSource.PassageKey;
import io.kodama.feature.search.index.QueryNames.Lookup;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Permit;
import io.kodama.platform.db.Sql;
import io.kodama.platform.document.TestDocuments;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests message search, which applies the caller's current permissions. */
class SearchIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createGroup(ann, bob);

  private long send(ApiUser person, RoomId where, String text) {
    UUID id = UUID.randomUUID();
    TestResponse reply =
        person.post(
            "/rooms/" + where + "/messages", Map.of("client_id", id.toString(), "content", text));
    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
    List<Long> seqs = new ArrayList<>();
    await()
        .until(
            () -> {
              for (JsonNode message :
                  person.get("/rooms/" + where + "/messages?limit=50").json().path("messages")) {
                if (message.path("client_id").asText().equals(id.toString())) {
                  seqs.add(message.path("seq").asLong());
                }
              }
              return !seqs.isEmpty();
            });
    return seqs.getFirst();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static TestResponse search(ApiUser person, String query, String... more) {
    return person.get("/search?q=" + encoded(query) + String.join("", more));
  }

  private static List<String> found(ApiUser person, String query, String... more) {
    TestResponse reply = search(person, query, more);
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    List<String> texts = new ArrayList<>();
    reply.json().path("messages").forEach(message -> texts.add(message.path("content").asText()));
    return texts;
  }

  private static void awaitFound(ApiUser person, String query, String... texts) {
    await().untilAsserted(() -> assertThat(found(person, query)).containsExactly(texts));
  }

  @Test
  void shouldRejectOnlyTheExcessOfOneUser() throws IOException {
    int admitted = SearchLimits.RUNNING_PER_USER + SearchLimits.WAITING_PER_USER;
    String assistant = ann.post("/auth/assistants", Map.of("name", "Desk")).text("token");
    Map<String, Object> tool = Map.of("name", "find_messages", "arguments", Map.of("q", "plum"));
    Map<String, Object> call =
        Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", tool);
    FairShare queries = ((ActiveIndex) api.searchService.indexes().activeIndex()).share();
    List<Permit> held = new ArrayList<>(List.of(queries.acquire(ann.id().toString())));
    Queue<TestResponse> replies = new ConcurrentLinkedQueue<>();

    try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int i = 1; i < SearchLimits.queriesPerUser(); i++) {
          held.add(queries.acquire(ann.id().toString()));
        }
        for (int i = 0; i < admitted + 3; i++) {
          clients.execute(() -> replies.add(search(ann, "plum", "&close=true")));
        }
        await().until(() -> replies.size() >= 3);

        assertThat(replies)
            .allMatch(reply -> reply.status() == 429)
            .allMatch(reply -> reply.headers().firstValue("Retry-After").isPresent());
        assertThat(api.client.call(assistant, "POST", "/mcp", call).body())
            .contains("You have too many searches");
        assertThat(search(bob, "plum").status()).isEqualTo(200);
        send(ann, room, "still sending");
      } finally {
        held.forEach(Permit::close);
      }
    }

    awaitFound(ann, "sending", "still sending");
  }

  @Test
  void shouldPreviewChannelsThatChangeBetweenSearches() {
    String name = api.newUsername();
    String word = "preview" + name;
    RoomId channel = api.createChannel(name, ann);
    assertThat(found(bob, word, "&preview=true")).isEmpty();

    send(ann, channel, word);
    awaitFound(ann, word, word);
    assertThat(found(bob, word, "&preview=true")).containsExactly(word);
    assertThat(found(bob, word)).isEmpty();
    assertThat(found(api.createGuest(), word, "&preview=true")).isEmpty();

    ann.patch("/rooms/" + channel, Map.of("name", "renamed-" + name));
    assertThat(found(bob, word + " in:renamed-" + name, "&preview=true")).containsExactly(word);

    ann.put("/rooms/" + channel + "/bans/" + bob.id(), Map.of());
    assertThat(found(bob, word, "&preview=true")).isEmpty();
    assertThat(found(api.createUser(), word, "&preview=true")).containsExactly(word);
  }

  @Test
  void shouldMatchJapaneseBySubstringAndWordsByPrefix() {
    send(ann, room, "東京都の桜はまだです");
    send(bob, room, "Hello world, cherry blossoms!");
    awaitFound(ann, "cherry", "Hello world, cherry blossoms!");
    assertThat(found(bob, "京都")).containsExactly("東京都の桜はまだです");
    assertThat(found(bob, "桜")).hasSize(1);
    assertThat(found(bob, "さくら")).isEmpty();
    assertThat(found(bob, "wor che")).hasSize(1);
    assertThat(found(bob, "orld")).isEmpty();
    assertThat(search(ann, "ＷＯＲ").json().path("messages").path(0).path("matches").toString())
        .isEqualTo("[[6,9]]");
  }

  @Test
  void shouldReflectEditsDeletionsAndPermissions() {
    long edited = send(ann, room, "zebra one");
    long deleted = send(ann, room, "zebra two");
    send(bob, room, "zebra three");
    awaitFound(bob, "zebra", "zebra three", "zebra two", "zebra one");
    ann.patch("/rooms/" + room + "/messages/" + edited, Map.of("content", "giraffe one"));
    ann.delete("/rooms/" + room + "/messages/" + deleted);
    assertThat(found(bob, "zebra")).containsExactly("zebra three");
    awaitFound(bob, "giraffe", "giraffe one");
    assertThat(found(api.createUser(), "zebra")).isEmpty();
    assertThat(bob.delete("/rooms/" + room + "/members/" + bob.id()).status()).isLessThan(300);
    assertThat(found(bob, "zebra")).isEmpty();
    assertThat(found(ann, "zebra")).containsExactly("zebra three");
  }

  @Test
  void shouldFilterOwnPinnedSavedAndThreadMessages() {
    String messages = "/rooms/" + room + "/messages";
    long root = send(ann, room, "hazel root");
    long pinned = send(bob, room, "hazel pinned");
    long saved = send(bob, room, "hazel saved");
    bob.post(
        messages,
        Map.of("client_id", UUID.randomUUID(), "content", "hazel reply", "thread_seq", root));
    bob.put(messages + "/" + pinned + "/pin", Map.of());
    ann.put(
        "/saved/" + ann.get(messages + "/" + saved).json().path("message_id").asText(), Map.of());
    awaitFound(ann, "hazel is:thread", "hazel reply", "hazel root");

    assertThat(found(ann, "from:me")).containsExactly("hazel root");
    assertThat(found(ann, "is:pinned")).containsExactly("hazel pinned");
    assertThat(found(ann, "is:saved")).containsExactly("hazel saved");
    assertThat(found(bob, "is:saved")).isEmpty();
    assertThat(found(ann, "hazel -is:thread -is:saved")).containsExactly("hazel pinned");
    assertThat(found(ann, "is:thread -from:me")).containsExactly("hazel reply");
    assertThat(found(ann, "is:pinned is:saved")).isEmpty();
    assertThat(found(ann, "is:thread -is:thread")).isEmpty();
  }

  @Test
  void shouldReturnCloseMatchesOnlyOnRequestAndOnlyToMembers() {
    long root = send(ann, room, "Quarterly figures");
    bob.post(
        "/rooms/" + room + "/messages",
        Map.of(
            "client_id", UUID.randomUUID(), "content", "The invoice is late", "thread_seq", root));
    awaitFound(bob, "invoice", "The invoice is late");

    JsonNode page = search(bob, "quarter invoices", "&close=true").json();

    assertThat(page.path("messages")).isEmpty();
    assertThat(page.at("/close_matches/0/matches").toString()).isEqualTo("[[4,11]]");
    assertThat(page.at("/threads/0/matches").toString()).isEqualTo("[[0,9]]");
    assertThat(page.at("/threads/0/replies/count").asInt()).isOne();
    assertThat(search(bob, "invoices").body()).isEqualTo("{\"messages\":[]}");
    bob.delete("/rooms/" + room + "/members/" + bob.id());
    assertThat(search(bob, "quarter invoices", "&close=true").body())
        .doesNotContain("invoice", "Quarterly");
  }

  @Test
  void shouldReturnTheQuestionOfAnAnswerUntilItIsDeleted() {
    long question = send(ann, room, "Where is the projector?");
    send(bob, room, "In room 4");
    awaitFound(ann, "room", "In room 4");

    JsonNode page = search(ann, "projector", "&close=true").json();

    assertThat(page.at("/close_matches/0/content").asText()).isEqualTo("In room 4");
    assertThat(page.at("/close_matches/0/context_seq").asLong()).isEqualTo(question);
    assertThat(page.at("/context/0/matches").toString()).isEqualTo("[[13,22]]");
    ann.delete("/rooms/" + room + "/messages/" + question);
    assertThat(search(ann, "projector", "&close=true").body())
        .doesNotContain("room 4", "projector");
  }

  @Test
  void shouldFavorTheAuthorThatAQueryNames() {
    ann.patch("/users/me", Map.of("display_name", "鷹司花子 Zuleika"));
    // A namesake outside the room has the name as a whole word.
    api.createUser().patch("/users/me", Map.of("display_name", "九条 花子"));
    send(ann, room, "estimate 見積 one");
    send(bob, room, "estimate 見積 two");
    awaitFound(bob, "two", "estimate 見積 two");

    for (String query :
        List.of("Zuleika's estimate", ann.username() + " estimate", "鷹司さんが言っていた見積", "花子様の見積")) {
      assertThat(closeMatches(bob, query).path(0).path("content").asText())
          .as(query)
          .endsWith("one");
    }
    assertThat(closeMatches(bob, "estimates").path(0).path("content").asText()).endsWith("two");
  }

  @Test
  void shouldResolveANameOnlyToPeopleWhomTheReaderCanSee() {
    ApiUser bot = api.createBot("read");
    SearchStore store = api.searchService.store();
    Lookup person = new Lookup(ann.username(), false);
    Lookup program = new Lookup(bot.username(), false);

    assertThat(store.findUsersByNameWords(bob.userId(), Set.of(person, program)))
        .isEqualTo(Map.of(person, Set.of(ann.userId()), program, Set.of()));
    assertThat(store.findUsersByNameWords(api.createGuest().userId(), Set.of(person)))
        .isEqualTo(Map.of(person, Set.of()));
  }

  private String attach(String name, byte[] content) {
    String file = ann.post("/rooms/" + room + "/files?name=" + name, content).text("file_id");
    ann.post(
        "/rooms/" + room + "/messages",
        Map.of("client_id", UUID.randomUUID(), "file_ids", List.of(file)));
    return file;
  }

  private static JsonNode closeMatches(ApiUser person, String query) {
    return search(person, query, "&close=true").json().path("close_matches");
  }

  @Test
  void shouldFindTheDisplayedWordsOfEachKindOfFile() throws IOException {
    String email =
        "From: a@example.com\nContent-Transfer-Encoding: quoted-printable\n\nsand=\nwich";
    Map<String, byte[]> files = new LinkedHashMap<>();
    files.put("\"cross-border\"", TestDocuments.pdf("Our cross-\nborder trade"));
    files.put("請求書", TestDocuments.docx("請　求　書"));
    files.put("1234567", "{\\rtf1\\pard Total 1,234,567}".getBytes(UTF_8));
    files.put("\"sandwich\"", email.getBytes(UTF_8));
    Map<String, String> ids = new LinkedHashMap<>();
    files.forEach((query, content) -> ids.put(query, attach("file", content)));
    awaitFound(bob, "has:file", "file", "file", "file", "file");
    TestFileTexts.extract(api);

    ids.forEach(
        (query, id) ->
            await()
                .until(
                    () ->
                        closeMatches(bob, query)
                            .at("/0/file_matches/0/file_id")
                            .asText()
                            .equals(id)));
  }

  @Test
  void shouldFindTextInsideAFileOnlyWhileTheFileIsAvailable() throws IOException {
    String pdf = attach("lease.pdf", TestDocuments.pdf("Parties", "The deposit is refundable"));
    String csv = attach("a.csv", "品名,数量\n吾輩の椅子,2".getBytes(Charset.forName("Shift_JIS")));
    awaitFound(bob, "has:file", "a.csv", "lease.pdf");
    TestFileTexts.extract(api);
    await().until(() -> closeMatches(bob, "deposits").size() + closeMatches(bob, "吾輩").size() == 2);

    assertThat(closeMatches(bob, "deposits").at("/0/file_matches"))
        .isEqualTo(
            Json.JSON.readTree(
                """
                [{"file_id": "%s", "excerpt": "The deposit is refundable", "matches": [[4, 11]], "page": 2}]
                """
                    .formatted(pdf)));
    assertThat(found(bob, "deposit")).isEmpty();
    api.database
        .query(Sql.parse("UPDATE files SET created_at = '2020-01-01' WHERE file_id = " + pdf))
        .update();
    assertThat(new PostgresSearchStore(api.database).fileTexts().listRecentAfter(0, 10_000))
        .map(FileTextSource.NewText::message)
        .contains(new MessagePosition(room, 2))
        .doesNotContain(new MessagePosition(room, 1));
    ApiUser outsider = api.createUser();
    api.createGroup(outsider);
    assertThat(closeMatches(outsider, "deposit")).isEmpty();

    api.database
        .query(Sql.parse("UPDATE files SET is_clean = false WHERE file_id = " + csv))
        .update();
    assertThat(closeMatches(bob, "吾輩")).isEmpty();
    var passage = new PassageKey(new FileId(Long.parseLong(csv)), 0);
    FileTextSource withoutScanner = new PostgresSearchStore(api.database, () -> false).fileTexts();
    assertThat(withoutScanner.readPassages(List.of(passage))).containsKey(passage);
    ann.delete("/rooms/" + room + "/messages/1");
    assertThat(closeMatches(bob, "deposit")).isEmpty();
  }

  @Test
  void shouldFilterAndPage() {
    RoomId other = api.createGroup(ann, bob);
    for (int i = 1; i <= 7; i++) {
      send(i % 2 == 0 ? ann : bob, room, "walnut " + i + (i == 3 ? " https://example.com/" : ""));
    }
    send(ann, other, "walnut elsewhere");
    await().until(() -> found(ann, "walnut").size() == 8);
    assertThat(found(ann, "walnut from:@" + bob.username())).hasSize(4);
    assertThat(found(ann, "walnut -from:" + bob.username())).hasSize(4);
    assertThat(found(ann, "walnut has:link")).hasSize(1);
    assertThat(found(ann, "walnut -has:link -elsewhere")).hasSize(6);
    assertThat(found(ann, "walnut before:yesterday")).isEmpty();
    assertThat(found(ann, "walnut after:yesterday")).hasSize(8);
    for (String sort : List.of("newest", "best")) {
      List<String> all = new ArrayList<>();
      String cursor = "";
      do {
        JsonNode page = search(ann, "walnut", "&limit=3&sort=" + sort, cursor).json();
        page.path("messages").forEach(message -> all.add(message.path("content").asText()));
        cursor =
            page.has("next_cursor") ? "&cursor=" + encoded(page.path("next_cursor").asText()) : "";
      } while (!cursor.isEmpty());
      assertThat(all).as(sort).hasSize(8).doesNotHaveDuplicates();
    }
  }

  @Test
  void shouldFindPastedTextAndPartsOfIdentifiers() {
    send(ann, room, "run tar -xzf seeds.tgz");
    send(ann, room, "v2.14.1 throws a NullPointerException");
    awaitFound(bob, "2.14 PointerException", "v2.14.1 throws a NullPointerException");

    JsonNode page = search(bob, "tar -xzf seeds.tgz from:" + ann.username()).json();
    assertThat(page.path("messages").path(0).path("matches").toString()).isEqualTo("[[4,22]]");
    assertThat(found(bob, "tar -xzf seeds.tgz from:" + bob.username())).isEmpty();
    assertThat(found(api.createUser(), "tar -xzf seeds.tgz")).isEmpty();
    await().until(() -> !search(bob, "tar").json().has("incomplete"));
  }

  /**
   * A direct conversation is named after the peer, and an unnamed group after its other members.
   */
  @Test
  void shouldRestrictSearchToOneRoom() {
    ApiUser kai = api.createUser();
    String bobs = nameOf(bob);
    String kais = nameOf(kai);
    send(ann, group("春 花見", bob), "plum in spring");
    send(ann, group(null, bob), "plum of two");
    send(ann, group(null, bob, kai), "plum of three");
    awaitFound(ann, "plum", "plum of three", "plum of two", "plum in spring");

    assertThat(found(ann, "plum in:\"春 花見\"")).containsExactly("plum in spring");
    assertThat(found(ann, "plum in:花見")).containsExactly("plum in spring");
    assertThat(found(ann, "plum in:\"%s\"".formatted(bobs))).containsExactly("plum of two");
    assertThat(found(ann, "plum in:\"%s, %s\"".formatted(kais, bobs)))
        .containsExactly("plum of three");
    assertThat(found(ann, "plum in:\"%s\"".formatted(kais))).containsExactly("plum of three");
    assertThat(found(ann, "plum -in:\"%s、%s\"".formatted(bobs, kais)))
        .containsExactly("plum of two", "plum in spring");
  }

  private static String nameOf(ApiUser person) {
    return person.get("/users/me").json().path("display_name").asText();
  }

  private RoomId group(@Nullable String name, ApiUser... others) {
    Map<String, Object> wanted = new HashMap<>();
    wanted.put("room_type", "group");
    wanted.put("name", name);
    wanted.put("member_ids", Stream.of(others).map(other -> other.id().toString()).toList());
    return RoomId.parse(ann.post("/rooms", wanted).json().path("room_id").asText()).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "/search, 422",
    "/search?q=, 422",
    "/search?q=%20-%20, 422",
    "/search?q=a&sort=worst, 422",
    "/search?q=a&time_zone=Mars/Base, 422",
    "/search?q=a&cursor=x, 422",
    "/search?q=a&limit=0, 422"
  })
  void shouldRejectInvalidQuery(String path, int status) {
    assertThat(ann.get(path).status()).isEqualTo(status);
  }

  @Test
  void shouldApplyEveryWordAndFilterOfALongQuery() {
    String words = IntStream.range(0, 150).mapToObj(i -> "w" + i).collect(Collectors.joining(" "));
    send(ann, room, words + " last");
    awaitFound(ann, words, words + " last");

    assertThat(found(ann, words + " absent")).isEmpty();
    assertThat(found(ann, words + " -last")).isEmpty();
    assertThat(found(ann, words + " has:file")).isEmpty();
    assertThat(found(ann, words.replace("w", "-x") + " -last")).isEmpty();
    assertThat(found(ann, words + " last", "&sort=best")).hasSize(1);
  }

  @Test
  void shouldFindPollOptionsAndForwardedTextAndFiles() {
    RoomId source = api.createGroup(ann);
    String file =
        ann.post("/rooms/" + source + "/files?name=menu.bin", new byte[] {1}).text("file_id");
    ann.post(
        "/rooms/" + source + "/messages",
        Map.of(
            "client_id",
            UUID.randomUUID(),
            "content",
            "canteen https://example.com/",
            "file_ids",
            List.of(file)));
    ann.post(
        "/rooms/" + room + "/messages",
        Map.of(
            "client_id",
            UUID.randomUUID(),
            "content",
            "Lunch?",
            "poll",
            Map.of("options", List.of("soba", "うどん")),
            "forward",
            Map.of("room_id", source.toString(), "seq", 1)));

    for (String query : List.of("soba", "どん", "canteen", "menu", "lunch has:file has:link")) {
      awaitFound(bob, query, "Lunch?");
    }
    assertThat(found(bob, "lunch -soba")).isEmpty();
    assertThat(search(bob, "canteen").json().findValue("matches")).isNull();
  }

  @Test
  void shouldSearchUnjoinedChannelsOnlyOnRequest() {
    String word = api.newUsername();
    String preview = "&preview=true";
    RoomId channel = api.createChannel(word, ann);
    ApiUser banned = api.createUser();
    ann.put("/rooms/" + channel + "/bans/" + banned.id(), Map.of());
    send(ann, channel, word);
    awaitFound(ann, word, word);

    assertThat(found(bob, word)).isEmpty();
    assertThat(found(ann, word, preview)).containsExactly(word);
    assertThat(found(bob, word + " in:" + word, preview)).containsExactly(word);
    for (ApiUser excluded : List.of(banned, api.createGuest(), api.createBot("read"))) {
      assertThat(found(excluded, word, preview)).isEmpty();
    }
    ann.patch("/rooms/" + channel, Map.of("make_private", true));
    assertThat(found(bob, word, preview)).isEmpty();
  }
}
