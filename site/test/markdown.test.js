import assert from "node:assert/strict";
import { test } from "node:test";
import { createMarkdownRenderer } from "vitepress";
import { markdown } from "../src/markdown.js";
import { STAGE } from "../src/pages.js";

const md = await createMarkdownRenderer(STAGE, { ...markdown, highlight: (code) => code });
const render = (text, relativePath = "admin/backup.md") => md.render(text, { relativePath }).trim();

test("shows HTML as text, except for line breaks and comments", () => {
  assert.equal(render("a<br>b<!-- c --> <NAME>"), "<p>a<br>\nb &lt;NAME&gt;</p>");
});

test("hides braces from Vue", () => {
  assert.doesNotMatch(render("{{ a }} `{{ b }}`\n\n    {{ c }}"), /{{/);
});

test("links to pages outside docs/, and shows other files as text", () => {
  assert.match(render("[a](../../CHANGELOG.md#b)"), /href="\/project\/changelog.html#b"/);
  assert.equal(render("[a](../../pom.xml)"), '<p><span title="pom.xml">a</span></p>');
});

test("replaces an image on another host with its description", () => {
  assert.equal(render("![a](https://example.org/a.png)"), "<p>a</p>");
});

test("marks the language of Japanese pages", () => {
  assert.match(render("木霊", "ja/architecture.md"), /^<div lang="ja">/);
});
