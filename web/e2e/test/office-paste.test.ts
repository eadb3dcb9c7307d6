import { account, direct } from "../src/accounts.js";
import { composer, messages, Visitor } from "../src/browser.js";
import { Desktop } from "../src/desktop/desktop.js";
import { OfficeDocument } from "../src/desktop/libreoffice.js";
import { asEditor, outlineOf } from "../src/editor.js";
import { skipIfMissing } from "../src/executables.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
let desktop: Desktop;

/** Pastes the clipboard and sends it. The recipient must see the outline, and no file. */
async function expectPaste(outline: string): Promise<void> {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const sender = await desktop.openBrowser();
  await sender.openSignedIn(ann, `/r/${roomId}`);
  const box = asEditor(composer(sender.page));
  await box.focus();
  await desktop.focusBrowser(sender.page);
  await desktop.press("ctrl+v");
  await expect(box).not.toHaveAttribute("data-empty");
  await desktop.press("ctrl+Return");

  const recipient = await Visitor.open(url);
  await recipient.openSignedIn(ken, `/r/${roomId}`);
  const text = messages(recipient.page).locator("[data-typed]");
  await expect.poll(() => text.evaluate(outlineOf)).toBe(outline);
  const sent = (await ken.api.messages(roomId)).messages;
  expect(sent.map(({ files }) => files)).toEqual([undefined]);
  expect(sender.consoleErrors).toEqual([]);
}

function table(...rows: string[][]): string {
  const row = (cells: string[]) => `tr(${cells.map((cell) => `cell(${cell})`).join("")})`;
  return `table(${rows.map(row).join("")})`;
}

test.describe("pasting from LibreOffice", { tag: "@long" }, () => {
  skipIfMissing("namespaces", "desktop", "libreoffice");
  test.beforeAll(async () => {
    desktop = await Desktop.create(url);
  });
  test.afterAll(() => desktop?.close());

  test.describe("Writer", () => {
    let writer: OfficeDocument;

    test.beforeAll(async () => {
      writer = await OfficeDocument.open(desktop, "report.fodt");
    });

    test("keeps headings, emphasis, links, nested lists and tables", async () => {
      await writer.copy(["ctrl+a"], /^Spring planting.*Thank you\.\s*$/s);
      await expectPaste(
        [
          "strong(Spring planting)\n",
          "Sow strong(after the frost), water em(lightly), and read ",
          "a(the guide https://example.org/guide) before you order 2 * 3 trays of seed_mix_b.",
          "ul(li(Vegetablesul(li(Peas)li(Leeks)))li(Herbs))",
          "ol(li(Dig)li(Rake))",
          table(["Bed", "Crop"], ["North", "枝豆"]),
          "Thank you.",
        ].join(""),
      );
    });

    test("pastes part of a paragraph as one line", async () => {
      await writer.copy(["ctrl+Down", ...Array(4).fill("ctrl+shift+Right")], /^Sow .* frost$/);
      await expectPaste("Sow strong(after the frost)");
    });
  });

  test.describe("Calc", () => {
    let calc: OfficeDocument;

    test.beforeAll(async () => {
      calc = await OfficeDocument.open(desktop, "stock.fods");
    });

    const THREE_ROWS = ["shift+Right", "shift+Down", "shift+Down"];

    test("pastes a range as a table, and not as the image that comes with it", async () => {
      await calc.copy(THREE_ROWS, /^Item\tCount\n.*120\s*$/s);
      const formats = await desktop.run("xclip", "-selection", "clipboard", "-o", "-t", "TARGETS");
      expect(formats).toContain("image/png");
      await expectPaste(table(["Item", "Count"], ["Spade", "2"], ["種", "120"]));
    });

    test("pastes a single cell as text", async () => {
      await calc.copy(["Down"], /^Spade\s*$/);
      await expectPaste("Spade");
    });

    test("keeps pipes and the lines of a cell in that cell", async () => {
      await calc.copy(["Down", "Down", "Down", ...THREE_ROWS], /^Command\tNote\n.*txt\s*$/s);
      await expectPaste(
        table(["Command", "Note"], ["ls | wc", "first line second line"], ["a || b", "*.txt"]),
      );
    });
  });
});
