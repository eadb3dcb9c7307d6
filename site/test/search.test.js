import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import MiniSearch from "minisearch";
import { OUTPUT, read } from "../src/pages.js";
import { miniSearch } from "../src/search.js";

const options = { ...miniSearch.options, searchOptions: miniSearch.searchOptions };

const chunks = join(OUTPUT, "assets/chunks");
const chunk = readdirSync(chunks).find((name) => name.startsWith("@localSearchIndex"));
const index = MiniSearch.loadJSON((await import(join(chunks, chunk))).default, options);

/** A result is a section, so one page can take all three places. */
const firstThree = (query) =>
  index
    .search(query)
    .slice(0, 3)
    .map(({ id }) => id);

// Do not change the questions to make this pass, and do not add a search rule for one of them.
test("at least 18 of 20 questions have the right page in the first three results", (t) => {
  const questions = JSON.parse(read("site/test/questions.json"));
  const missed = questions
    .map((entry) => ({ ...entry, found: firstThree(entry.question) }))
    .filter(({ pages, found }) => !pages.some((page) => found.join().includes(`/${page}.html`)))
    .map(({ question, found }) => `${question}: ${found.join(", ")}`);

  t.diagnostic(`${questions.length - missed.length} of ${questions.length}`);
  assert.equal(questions.length, 20);
  assert(missed.length <= 2, missed.join("\n"));
});

test("finds words inside Japanese sentences", () => {
  const japanese = new MiniSearch(options);
  japanese.addAll([
    { id: "password", text: "管理者はユーザーのパスワードを再設定できます。" },
    { id: "notifications", text: "会話ごとにWeb Push通知をミュートできます。" },
  ]);
  const find = (query) => japanese.search(query).map(({ id }) => id);

  assert.deepEqual(find("パスワードの再設定"), ["password"]);
  assert.deepEqual(find("通知"), ["notifications"]);
  assert.deepEqual(find("ｐｕｓｈ"), ["notifications"]);
});
