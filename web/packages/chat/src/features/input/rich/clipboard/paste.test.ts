import { expect, test } from "vitest";
import { TestEditor } from "../../../../../test/editor";
import { withoutMarkers } from "../../../../markdown/markers";

const docsText = (text: string, style = "") =>
  `<span style="font-size:11pt;font-family:Arial,sans-serif;font-weight:400;font-style:normal;text-decoration:none;white-space:pre;white-space:pre-wrap;${style}">${text}</span>`;
const docsLine = (html: string) =>
  `<p dir="ltr" style="line-height:1.38;margin-top:0pt;margin-bottom:0pt;">${html}</p>`;
const docsItem = (text: string) =>
  `<li dir="ltr" style="list-style-type:disc;white-space:pre;">${docsLine(docsText(text))}</li>`;
const docs = (...parts: string[]) =>
  `<meta charset="utf-8"><b style="font-weight:normal;" id="docs-internal-guid-1">${parts.join("")}</b><br class="Apple-interchange-newline">`;
const wordItem = (level: number, marker: string, text: string) =>
  `<p class=MsoListParagraph style='text-indent:-.25in;mso-list:\r\nl0 level${level} lfo1'><![if !supportLists]><span\r\nstyle='font-family:"Courier New"'><span style='mso-list:Ignore'>${marker}<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp;\r\n</span></span></span><![endif]>${text}<o:p></o:p></p>\r\n\r\n`;
const LINK = '<a href="https://example.com/p">plan</a>';

const pasted = (html: string, text = "plain") => new TestEditor().paste(text, html).text.trimEnd();
const mono = (html: string) =>
  `<div style="font-family: Consolas, monospace;white-space: pre;">${html}</div>`;

test("converts Google Docs", () => {
  const html = docs(
    docsLine(
      `${docsText("Read ", "font-weight:700")}<a href="https://example.com/p">${docsText("the ")}${docsText("plan")}</a>`,
    ),
    "<br />",
    `<ul>${docsItem("rake")}<ul>${docsItem("wide")}</ul>${docsItem("hoe")}</ul>`,
  );
  expect(pasted(html)).toBe(
    "**Read** [the plan](https://example.com/p)\n\n- rake\n  - wide\n- hoe",
  );
});

test("converts Word", () => {
  const html = `<html><head><style><!-- p.MsoNormal {margin:0} --></style></head><body><!--StartFragment-->
    <p class=MsoNormal>Due\r\non <b>Fri</b><b>day</b><o:p></o:p></p><p class=MsoNormal><o:p>&nbsp;</o:p></p>
    ${wordItem(1, "1.", "Dig")}${wordItem(2, "o", "deep")}${wordItem(1, "2.", "Sow")}<!--EndFragment--></body></html>`;
  expect(withoutMarkers(pasted(html))).toBe("Due on **Friday**\n\n1. Dig\n   - deep\n2. Sow");
});

test.each([
  [
    "<h2>Plan</h2><p>a_b 2*3 *c*</p><p><i>new</i> <s>old</s> <b><i>both</i></b></p>",
    "**Plan**\na_b 2*3 *c*\n\n*new* ~~old~~ ***both***",
  ],
  ["締切は<b>金曜日</b>です", "締切は**金曜日**です"],
  ["un<i>believ</i>able", "un*believ*able"],
  [
    '<b><a href="https://example.com/A_(b">A [1] ]</a></b>',
    "[**A [1] ]**](https://example.com/A_%28b)",
  ],
  [
    'Run <code>a`b</code><pre><code class="language-js">if (a)\n  b()</code></pre>',
    "Run ``a`b``\n```js\nif (a)\n  b()\n```",
  ],
  ["<blockquote>a<br><br>b<br></blockquote><script>c</script>", "> a\n>\n> b"],
  [
    '<ol start="3"><li>a<ul><li><input type="checkbox" checked> b</ul><li>c</ol>',
    "3. a\n   - [x] b\n4. c",
  ],
  [
    "<table><tr><th>a<th>b<tr><td>c|d<br>e<td><p>1,200</table>",
    "| a | b |\n| --- | --: |\n| c\\|d e | 1,200 |",
  ],
  ["<table><tr><td colspan=2>a<tr><td>b<td>c</table>", "| a |  |\n| --- | --- |\n| b | c |"],
  ["<table role=presentation><tr><td><b>a</b><td>b<tr><td>c<td>d</table>", "**a**\nb\nc\nd"],
  ["due in <del>30</del><ins>45</ins> days", "due in ~~30~~ 45 days"],
  ["会議は<s>月曜</s>火曜です。", "会議は~~月曜~~火曜です。"],
  ["10<sup>6</sup>, $500<sup>2</sup>, H<sub>2</sub>O, 1<sup>st</sup>", "10⁶, $500², H₂O, 1st"],
  ['e<span style="vertical-align:super">x+1</span>', "e^(x+1)"],
  [
    wordItem(1, "3.1", "Pay") + wordItem(1, "3.2", "Ship") + wordItem(2, "(a)", "soon"),
    "3.1 Pay\n3.2 Ship\n    (a) soon",
  ],
  ['<ol type="I" start="4"><li>a<li value="9">b</ol>', "IV. a\nIX. b"],
  ["<ol reversed><li>a<li>b</ol>", "2. a\n1. b"],
  [
    "<table><tr><td colspan=3>Q1<tr><td colspan=3>draft<tr><td>a<td><td>c</table>",
    "| Q1 |  |  |\n| --- | --- | --- |\n| draft |  |  |\n| a |  | c |",
  ],
])("converts %s", (html, markdown) => {
  expect(withoutMarkers(pasted(html))).toBe(markdown);
});

test.each([
  ["unformatted text", docs(docsLine(docsText("a")), docsLine(docsText("b")))],
  ["a copied message", "<div data-as-typed>Hello <b>@Mei Sato</b></div>"],
  ["words from a heading", '<span style="font-weight: 700;">Plan</span>'],
  ["a link that shows its URL", 'See <a href="https://example.com/">https://example.com</a>'],
  ["unsafe and relative links", '<a href="javascript:void 0">a</a> <a href="/b">b</a>'],
  ["one row of cells", "<table><tr><td>a<td>b</table>"],
])("leaves %s as plain text", (_, html) => {
  expect(pasted(html)).toBe("plain");
});

const CODE = "if (a)\n  b(`c`)";
const codeRow = (number: string, line: string) =>
  `<tr><td>${number}<td style="font-family:ui-monospace">${line}`;

test.each([
  [
    "VS Code",
    `<div style="font-family: Consolas, 'Courier New', monospace;white-space: pre;"><div><span style="font-style: italic;">if</span> a</div></div>`,
  ],
  [
    "IntelliJ",
    `<div><pre style="font-family:'JetBrains Mono',monospace;"><span style="font-weight:bold;">if</span>&#32;a<br></pre></div>`,
  ],
  ["a terminal", mono("if (a)<br>  b(`c`)")],
])("pastes code from %s as a code block", (_, html) => {
  expect(pasted(html, CODE)).toBe(`\`\`\`\n${CODE}\n\`\`\``);
});

test.each([
  ["", ""],
  ["9", "10"],
])("pastes the table of a code viewer without the line numbers %j and %j", (first, second) => {
  const html = `<table>${codeRow(first, "if (a)")}${codeRow(second, "  b(`c`)")}</table>`;
  expect(pasted(html)).toBe(`\`\`\`\n${CODE}\n\`\`\``);
});

test("text with tabs stays text", () => {
  const log = '12:00\t"GET /"\t200\n12:01\t"GET /a"\t404';
  expect(pasted("", log)).toBe(log);
});

test("a URL links the selected text", () => {
  const typed = new TestEditor("the plan").select("plan").paste("https://example.com/p");
  expect(typed.type(" now").text).toBe("the [plan](https://example.com/p) now");
});

test("a paste inside code stays text", () => {
  expect(new TestEditor().type("```⏎").paste("*plan*", LINK).text).toBe("```\n*plan*\n```");
});

test.each([
  ["plan", LINK, "See [plan](https://example.com/p)", "See plan"],
  ["rm _a_", "", "See rm _a_", "See `rm _a_`"],
  ["* * a\n* * b", "", "See * * a\n* * b", "See * * a\n* * b"],
  ["`date`\nls", "", "See `date`\nls", "See \n```\n`date`\nls\n```\n"],
])("%j can be pasted again without formatting", (text, html, formatted, plain) => {
  const typed = new TestEditor("See ").paste(text, html);
  expect(typed.text).toBe(formatted);
  expect(typed.pasteAgain().text).toBe(plain);
});

test("Enter continues a list after a paste in its item", () => {
  expect(new TestEditor().type("- a⏎").paste("b").editor.usesKey("Enter")).toBe(true);
});

test("Enter sends after a pasted list or table", () => {
  for (const [text, html] of [
    ["- a\n- b", ""],
    ["a\tb\nc\td", "<table><tr><td>a<td>b<tr><td>c<td>d</table>"],
    ["a b", "<ul><li>a<li>b</ul>"],
  ] as const) {
    expect(new TestEditor().paste(text, html).editor.usesKey("Enter")).toBe(false);
  }
});

test.each([
  ["wide", `<table>${"<tr><td colspan=999>a<td>b".repeat(99)}</table>`],
  ["deep", `${"<div><b>".repeat(50_000)}text`],
  ["large", `<b>text</b>${"<i></i>".repeat(750_000)}`],
])("a %s paste keeps its text and the typed text", (_, html) => {
  const typed = new TestEditor("typed ").paste("text", html);
  expect([typed.text, typed.notice?.kind]).toEqual(["typed text", "tooComplex"]);
});

test("any pasted HTML gives only the elements and safe links of a message", () => {
  const parts = [
    ..."<p>|</p>|<b>|</b>|<ul>|<li>|</ul>|<table>|<tr>|<td>|<td rowspan=9999 colspan=0>|</table>|<pre>|<blockquote>|<br>|<h1>|text|a b".split(
      "|",
    ),
    ...[
      '<img src=x onerror="run()">',
      "<script>run()</script>",
      '<a href="javascript:run()">',
      LINK,
      "<svg onload=run()>",
    ],
    ...[
      '<iframe src="x"></iframe>',
      '<span style="background:url(x);white-space:pre">\n',
      "<span data-emoji data-mention>",
    ],
  ];
  let seed = 11;
  const next = (bound: number) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % bound;
  };
  const typed = new TestEditor();
  for (let run = 0; run < 100; run++) {
    const html = Array.from({ length: 1 + next(20) }, () => parts[next(parts.length)]).join("");
    typed.editor.setText("typed");
    typed.paste(" text", html).doc.check();
    expect(typed.doc.textContent, html).toMatch(/^typed/);
    expect(typed.editor.element.innerHTML, html).not.toMatch(
      /<(?:script|svg|iframe)|src=|url\(|javascript:| on\w+=/,
    );
  }
});

test.each([
  ["- a **b** c\n- d", "b", "**b**"],
  ["```\na *b*\n```", "*b*", "*b*"],
  ["x @ann y", undefined, "x @ann y"],
  ["- a\n- b", undefined, "- a\n- b"],
])("copying from %j gives Markdown", (text, selected, copied) => {
  const typed = new TestEditor(text);
  selected ? typed.select(selected) : typed.select(0, typed.doc.content.size);
  expect(typed.copy().text).toBe(copied);
});
