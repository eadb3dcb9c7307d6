package io.kodama.feature.integrations.incoming;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.Fuzz;
import io.kodama.core.rest.ApiException;
import io.kodama.model.Mentions;
import io.kodama.model.MessageText;
import io.kodama.model.Shortcodes;
import io.kodama.model.summary.BlockLine;
import io.kodama.model.summary.InlineElement;
import io.kodama.model.summary.SyntaxScanner;
import io.kodama.platform.runtime.Json;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

class GitHubEventFormatterTest {

  /** The fields of all events. Each example overrides some. */
  private static final String BASE =
      """
      {sender: {login: 'mona', html_url: 'https://git.test/mona'},
       repository: {full_name: 'acme/shop', html_url: 'https://git.test/repo'},
       ref: 'refs/heads/main', compare: 'https://git.test/diff', commits: [],
       pull_request: {number: 7, title: 'Add a cart', html_url: 'https://git.test/pull'},
       issue: {number: 8, title: 'Cart is empty', html_url: 'https://git.test/issue'},
       discussion: {number: 9, title: 'Ideas', html_url: 'https://git.test/talk'},
       review: {body: null, html_url: 'https://git.test/review'},
       comment: {body: 'Thanks', commit_id: 'abcdef0123', html_url: 'https://git.test/comment'},
       release: {tag_name: 'v1.2', name: 'v1.2', html_url: 'https://git.test/release'},
       workflow: {name: 'CI'},
       workflow_run: {run_number: 31, head_branch: 'main', html_url: 'https://git.test/run'},
       deployment: {ref: 'main'},
       deployment_status: {environment: 'production', target_url: 'https://git.test/log'}}
      """;

  private static final String COMMITS =
      "commits: [{id: '1111111aaa', message: 'Add a cart\\n\\nWhy'}, {id: '2222222bbb', message: 'Fix it'}]";

  record Example(String event, String fields, String message) {}

  private static final List<Example> EXAMPLES =
      List.of(
          new Example(
              "ping", "", "mona connected [acme/shop](https://git.test/repo) to this conversation"),
          new Example(
              "ping",
              "repository: null, organization: {login: 'acme'}",
              "mona connected [acme](https://git.test/acme) to this conversation"),
          new Example(
              "ping",
              "repository: null, sender: null",
              "An unknown user connected GitHub to this conversation"),
          new Example(
              "push",
              COMMITS,
              """
              mona pushed [2 commits](https://git.test/diff) to `main` in acme/shop
              > `2222222` Fix it
              > `1111111` Add a cart\
              """),
          new Example(
              "push",
              "forced: true, commits: [{id: '1111111aaa', message: 'Redo'}]",
              "mona force-pushed [1 commit](https://git.test/diff) to `main` in acme/shop\n> `1111111` Redo"),
          new Example(
              "push",
              "created: true, commits: [{id: '1111111aaa', message: 'Start'}]",
              "mona pushed [1 commit](https://git.test/diff) to the new branch `main` in acme/shop\n> `1111111` Start"),
          new Example(
              "push",
              "forced: true",
              "mona force-pushed branch [`main`](https://git.test/diff) in acme/shop"),
          new Example(
              "push",
              "created: true",
              "mona created branch [`main`](https://git.test/diff) in acme/shop"),
          new Example(
              "push",
              "deleted: true",
              "mona deleted branch `main` in [acme/shop](https://git.test/repo)"),
          new Example(
              "push",
              "ref: 'refs/tags/v1', created: true, " + COMMITS,
              "mona created tag [`v1`](https://git.test/diff) in acme/shop"),
          new Example(
              "push",
              "ref: 'refs/tags/v1', deleted: true",
              "mona deleted tag `v1` in [acme/shop](https://git.test/repo)"),
          new Example(
              "pull_request",
              "action: 'opened'",
              "mona opened pull request [acme/shop#7](https://git.test/pull): Add a cart"),
          new Example(
              "pull_request",
              "action: 'opened', pull_request: {draft: true}",
              "mona opened draft pull request [acme/shop#7](https://git.test/pull): Add a cart"),
          new Example(
              "pull_request",
              "action: 'ready_for_review'",
              "mona marked pull request [acme/shop#7](https://git.test/pull) as ready for review: Add a cart"),
          new Example(
              "pull_request",
              "action: 'closed', pull_request: {merged: true}",
              "mona merged pull request [acme/shop#7](https://git.test/pull): Add a cart"),
          new Example(
              "pull_request",
              "action: 'closed'",
              "mona closed pull request [acme/shop#7](https://git.test/pull): Add a cart"),
          new Example(
              "pull_request_review",
              "action: 'submitted', review: {state: 'approved'}",
              "mona approved pull request [acme/shop#7](https://git.test/review): Add a cart"),
          new Example(
              "pull_request_review",
              "action: 'submitted', review: {state: 'changes_requested', body: 'Test it'}",
              "mona requested changes to pull request [acme/shop#7](https://git.test/review): Add a cart\n> Test it"),
          new Example(
              "pull_request_review",
              "action: 'submitted', review: {state: 'commented', body: 'Why?'}",
              "mona reviewed pull request [acme/shop#7](https://git.test/review): Add a cart\n> Why?"),
          new Example(
              "pull_request_review_comment",
              "action: 'created'",
              "mona commented on pull request [acme/shop#7](https://git.test/comment): Add a cart\n> Thanks"),
          new Example(
              "issues",
              "action: 'reopened'",
              "mona reopened issue [acme/shop#8](https://git.test/issue): Cart is empty"),
          new Example(
              "issue_comment",
              "action: 'created', comment: {body: '<!-- id\\n1 -->\\n> Since when?\\r\\n\\r\\nSince\\nMonday'}",
              "mona commented on issue [acme/shop#8](https://git.test/comment): Cart is empty\n> Since Monday"),
          new Example(
              "issue_comment",
              "action: 'created', issue: {pull_request: {}}",
              "mona commented on pull request [acme/shop#8](https://git.test/comment): Cart is empty\n> Thanks"),
          new Example(
              "commit_comment",
              "action: 'created'",
              "mona commented on [commit `abcdef0`](https://git.test/comment) in acme/shop\n> Thanks"),
          new Example(
              "discussion",
              "action: 'created'",
              "mona started discussion [acme/shop#9](https://git.test/talk): Ideas"),
          new Example(
              "discussion_comment",
              "action: 'created'",
              "mona commented on discussion [acme/shop#9](https://git.test/comment): Ideas\n> Thanks"),
          new Example(
              "release",
              "action: 'published'",
              "mona published release [`v1.2`](https://git.test/release) of acme/shop"),
          new Example(
              "release",
              "action: 'published', release: {prerelease: true, name: 'Spring'}",
              "mona published pre-release [`v1.2`](https://git.test/release) of acme/shop: Spring"),
          new Example(
              "workflow_run",
              "action: 'completed', workflow_run: {conclusion: 'failure'}",
              "❌ Workflow [CI #31](https://git.test/run) failed on `main` in acme/shop, started by mona"),
          new Example(
              "workflow_run",
              "action: 'completed', workflow_run: {conclusion: 'success', head_branch: null}",
              "✅ Workflow [CI #31](https://git.test/run) succeeded in acme/shop, started by mona"),
          new Example(
              "deployment_status",
              "action: 'created', deployment_status: {state: 'error'}",
              "❌ mona failed to deploy `main` of acme/shop to [production](https://git.test/log)"),
          new Example(
              "deployment_status",
              "action: 'created', deployment_status: {state: 'success', target_url: ''}",
              "✅ mona deployed `main` of acme/shop to [production](https://git.test/repo)"));

  private static final List<String> SYNTAX =
      List.of(
          " ",
          " ",
          " ",
          "a",
          "1",
          "日本",
          "😀",
          "@all",
          "＠here",
          "@",
          "<!channel>",
          "#general",
          "*",
          "**",
          "_",
          "__",
          "~~",
          "~",
          "`",
          "``",
          "```",
          "´",
          "\\",
          "[",
          "]",
          "(",
          ")",
          "](",
          "![",
          "|",
          "-",
          "- [ ] ",
          "1. ",
          "> ",
          ":",
          "：",
          ":tada:",
          "https://evil.test/",
          "mailto:a@evil.test",
          "tel:1",
          "\"",
          "\n",
          "\r",
          "\u2028",
          "\u00a0",
          "\u202e",
          "\u200b",
          "\0",
          "\ud83d",
          "<!--",
          "-->");

  /** The fields that select the message, rather than appear in it. */
  private static final Set<String> SELECTORS = Set.of("action", "state", "conclusion");

  private static ObjectNode payload(String fields) {
    ObjectNode payload = (ObjectNode) WebhookPayloadParser.parse(BASE.getBytes(UTF_8));
    WebhookPayloadParser.parse(("{" + fields + "}").getBytes(UTF_8))
        .forEachEntry(
            (name, value) -> {
              if (value instanceof ObjectNode inner) {
                payload.withObjectProperty(name).setAll(inner);
              } else {
                payload.set(name, value);
              }
            });
    return payload;
  }

  private static String format(String event, JsonNode payload) {
    return GitHubEventFormatter.format(event, payload).orElseThrow();
  }

  private static String issue(String field, String value) {
    ObjectNode payload = payload("action: 'opened'");
    payload.withObjectProperty("issue").put(field, value);
    return format("issues", payload);
  }

  @ParameterizedTest
  @FieldSource("EXAMPLES")
  void shouldDescribeEvent(Example example) {
    assertThat(format(example.event(), payload(example.fields()))).isEqualTo(example.message());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          pull_request        | action: 'labeled'
          pull_request        | action: 'synchronize'
          pull_request_review | action: 'submitted', review: {state: 'commented'}
          issue_comment       | action: 'edited'
          release             | action: 'released'
          workflow_run        | action: 'in_progress'
          workflow_run        | action: 'completed', workflow_run: {conclusion: 'cancelled'}
          deployment_status   | action: 'created', deployment_status: {state: 'pending'}
          push                | ref: 'refs/notes/commits'
          push                | ref: 'refs/heads/gh-readonly-queue/main/pr-7'
          create              | ref: 'main'
          future_event        | action: 'opened'
          """)
  void shouldIgnoreNoise(String event, String fields) {
    assertThat(GitHubEventFormatter.format(event, payload(fields))).isEmpty();
  }

  @Test
  void shouldListOnlyTheNewestCommits() {
    ObjectNode payload = payload("");
    IntStream.rangeClosed(1, 2_048)
        .forEach(
            i ->
                payload
                    .withArrayProperty("commits")
                    .addObject()
                    .put("id", "abcdef01")
                    .put("message", "Step " + i));

    assertThat(format("push", payload).lines())
        .hasSize(7)
        .startsWith(
            "mona pushed [2048 commits](https://git.test/diff) to `main` in acme/shop",
            "> `abcdef0` Step 2048")
        .endsWith("> `abcdef0` Step 2044", "> and 2043 more");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [WIP] fix(cart): max_items > 3 at 10:30 | [WIP] fix(cart): max_items > 3 at 10:30
          Ping @all @here now                     | Ping `@all @here` now
          See [this](https://evil.test) **now**   | See `[this](https://evil.test) **now**`
          Fix `git log` output :tada:             | Fix `` `git log` `` output `:tada:`
          """)
  void shouldShowOnlySyntaxAsCode(String title, String expected) {
    assertThat(issue("title", title)).endsWith("): " + expected);
  }

  @Test
  void shouldTruncateLongTitle() {
    assertThat(issue("title", "😀".repeat(500))).endsWith("): " + "😀".repeat(119) + "…");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "javascript:alert(1)",
        "mailto:a@b.test",
        "//a.test",
        "https://",
        "https://git.test@evil.test/"
      })
  void shouldLinkOnlyWebUrls(String url) {
    assertThat(issue("html_url", url)).isEqualTo("mona opened issue acme/shop#8: Cart is empty");
  }

  @Test
  void shouldEncodeWhatWouldEndALink() {
    assertThat(issue("html_url", "https://git.test:8443/a) @all é%20?b=1#c"))
        .contains("(https://git.test:8443/a%29%20%40all%20%C3%A9%20?b=1#c)");
  }

  @Test
  void shouldNameAMissingRequiredField() {
    assertThatThrownBy(() -> format("push", payload("repository: {full_name: 1}")))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("repository.full_name");
  }

  @Test
  void shouldKeepEveryFieldLiteral() {
    Fuzz.forEachSeed(
        random -> {
          for (Example example : EXAMPLES) {
            ObjectNode payload = payload(example.fields());
            int maxTokens = Fuzz.pick(random, List.of(3, 10, 200));
            replaceStrings(
                payload,
                (name, value) ->
                    withSyntax(name, value, Fuzz.randomText(random, SYNTAX, maxTokens)));
            assertLiteral(format(example.event(), payload));
          }
        });
  }

  @Test
  void shouldBoundTheLengthOfRepeatedSyntax() {
    Fuzz.forEachRepetition(
        List.of("`", "` ", "` 😀 ", "* a ", "😀", ":", "<!--", " "),
        600,
        text -> {
          for (Example example : EXAMPLES) {
            ObjectNode payload = payload(example.fields());
            replaceStrings(
                payload,
                (name, value) ->
                    isUrl(name) ? value + "/" + "x".repeat(370) : withSyntax(name, value, text));
            assertLiteral(format(example.event(), payload));
          }
        });
  }

  @Test
  void shouldAcceptOrRejectFieldsOfAnyType() {
    Fuzz.forEachSeed(
        random -> {
          for (Example example : EXAMPLES) {
            ObjectNode payload = payload(example.fields());
            damage(payload, random);
            try {
              GitHubEventFormatter.format(example.event(), payload)
                  .ifPresent(GitHubEventFormatterTest::assertLiteral);
            } catch (ApiException e) {
              assertThat(e.toResponse().status()).isEqualTo(422);
            }
          }
        });
  }

  private static boolean isUrl(String name) {
    return name.endsWith("_url") || name.equals("compare");
  }

  private static String withSyntax(String name, String value, String syntax) {
    if (SELECTORS.contains(name)) {
      return value;
    }
    if (isUrl(name) || name.equals("ref")) {
      return value + "/" + syntax;
    }
    return syntax.isBlank() || syntax.length() % 2 == 0 ? value + syntax : syntax + value;
  }

  private static void replaceStrings(
      JsonNode node, BiFunction<String, String, String> replacement) {
    node.forEach(child -> replaceStrings(child, replacement));
    if (node instanceof ObjectNode object) {
      for (var field : List.copyOf(object.properties())) {
        if (field.getValue().isTextual()) {
          object.put(
              field.getKey(), replacement.apply(field.getKey(), field.getValue().textValue()));
        }
      }
    }
  }

  private static void damage(JsonNode node, Random random) throws Exception {
    for (JsonNode child : node) {
      damage(child, random);
    }
    if (node instanceof ObjectNode object) {
      for (var field : List.copyOf(object.properties())) {
        if (random.nextInt(8) == 0) {
          List<String> values =
              List.of("null", "true", "-1", "1e999", "\"\"", "{}", "{\"0\":1}", "[null,1,[]]");
          object.set(field.getKey(), Json.JSON.readTree(Fuzz.pick(random, values)));
        }
      }
    }
  }

  private static void assertLiteral(String message) {
    assertThat(MessageText.check(null, message)).as(message).isEqualTo(MessageText.Check.OK);
    assertThat(message).hasSizeLessThanOrEqualTo(GitHubEventFormatter.MAX_LENGTH);
    assertThat(Mentions.findCandidates(message)).as(message).isEmpty();
    assertThat(Shortcodes.replace(message, _ -> "")).isEqualTo(message);
    SyntaxScanner syntax = SyntaxScanner.of(message);
    assertThat(syntax.lines())
        .as(message)
        .allMatch(line -> line.kind() == BlockLine.Kind.TEXT && line.depth() <= 1);
    assertThat(syntax.elements())
        .as(message)
        .filteredOn(element -> element.kind() != InlineElement.Kind.CODE)
        // The URL of a labelled link is listed as another element.
        .filteredOn(element -> !message.startsWith("](https://git.test/", element.from() - 2))
        .hasSizeLessThanOrEqualTo(1)
        .allMatch(
            link ->
                link.kind() == InlineElement.Kind.LINK
                    && link.urlIn(message).startsWith("https://git.test/"));
  }
}
