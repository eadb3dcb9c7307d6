import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const WEB = join(import.meta.dirname, "../..");
const CLASSES =
  /(?<![\w-])-?(?:(?:(?:scroll-)?[mp][lr]|left|right)-(?:[\d[(]|px|auto|full)|(?:border|rounded)-[tb]?[lr]\b|(?:text|float|clear)-(?:left|right))/g;
const STYLES = /\b(?:margin|padding|border\w*)(?:Left|Right)\w*:/g;
const PROPERTIES =
  /\b(?:left|right)[\w-]*:|: (?:left|right);|\b(?:margin|padding|inset):(?: [\w.%-]+){4};/g;

/** Styles that are correct in both text directions. */
const EXCEPTIONS = [
  // Legends that fill the width.
  "app/src/features/invitations/RoomPicker.tsx float-left",
  // The alignment that the author of a table chose, in the editor and in the message.
  "packages/chat/src/features/input/rich/rich-text.css : left;",
  "packages/chat/src/features/input/rich/rich-text.css : right;",
  "packages/chat/src/markdown/RichBlock.tsx text-left",
  "packages/chat/src/markdown/RichBlock.tsx text-right",
];

function physicalStyles(file: string, source: string): string[] {
  const patterns = file.endsWith(".css") ? [PROPERTIES] : [CLASSES, STYLES];
  return patterns.flatMap((pattern) => source.match(pattern) ?? []).map((it) => `${file} ${it}`);
}

test.each([
  ["a.tsx", "md:-ml-2"],
  ["a.tsx", "right-[3px]"],
  ["a.tsx", "rounded-tl-lg"],
  ["a.tsx", "{ paddingLeft: 4 }"],
  ["a.css", "border-left-width: 0;"],
  ["a.css", "text-align: right;"],
  ["a.css", "margin: 0 0 0 1rem;"],
])("recognizes in %s: %s", (file, source) => {
  expect(physicalStyles(file, source)).toHaveLength(1);
});

test("styles use start and end (ms-2, inset-e-0, text-start), not left and right", () => {
  const found = [
    "app/src",
    "embed/src",
    "packages/ui/src",
    "packages/chat/src",
    "packages/react/src",
  ]
    .flatMap((folder) =>
      readdirSync(join(WEB, folder), { recursive: true }).map((file) => `${folder}/${file}`),
    )
    .filter((file) => /(?<!\.test)\.(tsx?|css)$/.test(file))
    .flatMap((file) => physicalStyles(file, readFileSync(join(WEB, file), "utf8")));

  expect(found.sort()).toEqual(EXCEPTIONS);
});
