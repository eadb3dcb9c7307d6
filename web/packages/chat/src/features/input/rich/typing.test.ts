import { redo, undo } from "prosemirror-history";
import { expect, test } from "vitest";
import { TestEditor } from "../../../../test/editor";
import { ITEM, PIN } from "../../../markdown/markers";
import type { Format } from "./editing/formats";
import { hrefOf } from "./editing/links";
import { addColumn, deleteColumn, deleteRow } from "./editing/tables";

/** Shows a pinned delimiter as `‹*›`, and the item marker as `·`. */
const readable = ({ text }: TestEditor) =>
  text.replace(new RegExp(`${PIN}([*~]+)${PIN}`, "g"), "‹$1›").replaceAll(ITEM, "·");

test.each([
  ["- a⏎b", "- a\n- b"],
  ["- a⏎", "- a\n- ·"],
  ["- a⏎- b⏎⏎c", "- a\n- b\nc"],
  ["- a⏎⌫b", "- a\nb"],
  ["- a⏎b\nmore⏎c", "- a\n- b\n  more\n- c"],
  ["- name: web⏎  image: nginx", "- name: web\n  image: nginx"],
  ["* * * * * a⏎* * * * * b", "* * * * * a\n* * * * * b"],
  ["* Backend⏎⇥API done", "* Backend\n  * ·API done"],
  ["8) a\n9) b⏎c", "8) a\n9) b\n10) c"],
  ["1. a⏎⇥b⏎c⏎⏎d", "1. a\n   1. b\n   2. c\n2. d"],
  ["- [x] a⏎b", "- [x] a\n- [ ] b"],
  ["> a⏎> b\nc", "> a\n> b\nc"],
  ["> a⏎b⏎⏎c", "> a\n> b\nc"],
  ["```js⏎**a**⏎⏎b⏎```c", "```js\n**a**\n\nb\n```\nc"],
  ["```⏎a⏎⏎⏎b", "```\na\n```\nb"],
  ["- a⏎b⏎```⏎c", "- a\n- b\n```\nc\n```"],
  ["- a⏎run ```sh⏎c", "- a\n- run \n```sh\nc\n```"],
  ["a | b\n-|-⏎1⇥2⏎⏎end", "a | b\n-|-\n| 1 | 2 |\n\nend"],
  ["a | b\n-|-⏎| 1 | 2 |", "a | b\n-|-\n| 1 | 2 |"],
  ["hi @ann⌫!", "hi !"],
])("the keys %j give %j", (keys, text) => {
  expect(readable(new TestEditor().type(keys))).toBe(text);
});

test("a new item renumbers the items below it", () => {
  expect(new TestEditor("1. a\n2. b\n3. c").select(5).type("⏎x").text).toBe(
    "1. a\n2. x\n3. b\n4. c",
  );
});

test.each([
  ["hi @ann", "hi @Ann Lee"],
  ["@anna!", "@Anna Berg!"],
  ["@annex", "@annex"],
  ["`@ann`", "`@ann`"],
])("%j is shown as %j", (keys, shown) => {
  const { editor, text } = new TestEditor().type(keys);
  expect([text, editor.element.textContent]).toEqual([keys, shown]);
});

test("a channel link is a chip without dimmed syntax", () => {
  const { element } = new TestEditor(`[#old](${location.origin}/r/7)`).editor;
  expect([element.textContent, element.querySelector("[data-syntax]")]).toEqual(["#general", null]);
});

test("a suggestion replaces a mention that is already a chip", () => {
  const typed = new TestEditor().type("hi @ann");
  typed.editor.insert("@anna ", "@ann".length);
  expect(typed.text).toBe("hi @anna ");
});

test("Backspace reverts an automatic replacement", () => {
  const typed = new TestEditor().type("a :tada:");
  typed.editor.insert("🎉", ":tada:".length, true);
  expect(typed.type("⌫").text).toBe("a :tada:");
});

test("undo and redo restore chips, cells and formats", () => {
  const typed = new TestEditor("**a**").type("/ @ann\n\nb | c\n-|-⏎d");
  const { text, editor } = typed;
  while (undo(editor.view.state, editor.view.dispatch));
  expect(typed.text).toBe("**a**");
  while (redo(editor.view.state, editor.view.dispatch));
  expect(typed.text).toBe(text);
});

test.each([
  ["hello", false],
  ["12. Dezember", false],
  ["> a", false],
  ["use ``` for code", false],
  ["```\na\n```", false],
  ["```⏎a⏎```", false],
  ["- a\n- b\n  c: d", false],
  ["- a", true],
  ["1. a⏎b", true],
  ["```js", true],
  ["```⏎a", true],
  ["```\na", true],
  ["```a(", true],
])("after %j, Enter continues the block: %s", (keys, continues) => {
  expect(new TestEditor().type(keys).editor.usesKey("Enter")).toBe(continues);
});

test.each([
  ["adds a column", addColumn, "a", "| a |  | b |\n|-| --- |-|\n| c |  | d |"],
  ["adds a last column", addColumn, "d", "| a | b |  |\n|-|-| --- |\n| c | d |  |"],
  ["deletes a column", deleteColumn, "d", "| a |\n|-|\n| c |"],
  ["deletes a row", deleteRow, "d", "| a | b |\n|-|-|"],
  ["deletes the header", deleteRow, "a", "| c | d |\n|-|-|"],
])("%s", (_, command, cell, text) => {
  const typed = new TestEditor("| a | b |\n|-|-|\n| c | d |").select(cell);
  typed.editor.run(command);
  expect(typed.text).toBe(text);
});

test.each<[Format, string, string, string]>([
  ["bold", "a b c", "b", "a **b** c"],
  ["bold", "これは大事です", "大事", "これは**大事**です"],
  ["italic", "これは大事です", "大事", "これは‹*›大事‹*›です"],
  ["italic", "unbelievable", "believ", "un‹*›believ‹*›able"],
  ["italic", "a _b_ c", "b", "a b c"],
  ["bold", "a, b", "a, ", "**a,** b"],
  ["bold", "**a b**", "b", "**a** b"],
  ["bold", "1. Scope", "1. Scope", "**1. Scope**"],
  ["bold", "- a\n- b", "- a", "- **a**\n- b"],
  ["code", "it is", "t", "i``t`` is"],
  ["code", "a`b", "a`b", "``a`b``"],
  ["codeBlock", "a\nb", "b", "a\n```\nb\n```"],
  ["codeBlock", "```\n*a*\n```", "a", "*a*"],
  ["quote", "a", "a", "> a"],
  ["quote", "> a", "a", "a"],
  ["numbers", "a", "a", "1. ·a"],
  ["checklist", "a", "a", "- [ ] a"],
  ["bullets", "a", "a", "- ·a"],
  ["bullets", "- a\n- b\n- c", "c", "- a\n- b\nc"],
])("%s in %j on %j gives %j", (format, text, selected, expected) => {
  expect(readable(new TestEditor(text).select(selected).format(format))).toBe(expected);
});

test.each([
  ["CI/CD status", "**CI/CD status** ok"],
  ["https://example.com/a", "**https://example.com/a** ok"],
  ["<5 min", "‹**›<5 min‹**› ok"],
])("%j is typed in bold, and the text after it is plain", (keys, text) => {
  expect(readable(new TestEditor().format("bold").type(keys).format("bold").type(" ok"))).toBe(
    text,
  );
});

test("an edit keeps the formatting of a sent message", () => {
  const typed = new TestEditor("**Release blocked by CI**").type("/");
  expect(readable(typed)).toBe("‹**›Release blocked by CI/‹**›");
  expect(new TestEditor(typed.text).type("CD").text).toBe("**Release blocked by CI/CD**");
});

test.each([
  ["example.com/a", "https://example.com/a"],
  ["wiki:8080/a", "https://wiki:8080/a"],
  ["ann@example.com", "mailto:ann@example.com"],
  ["javascript:alert(1)", null],
  ["two words", null],
  ["", null],
])("the link address %j is %j", (address, href) => {
  expect(hrefOf(address)).toBe(href);
});
