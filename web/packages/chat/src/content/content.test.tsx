import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Message } from "@kodama/client";
import { currentTranslator, useLanguage } from "@kodama/ui/i18n";
import { screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { showInChat } from "../../test/show";
import { message, OTHER, SELF } from "../../test/values";
import { plainText } from "../markdown/parse";
import { InlineText } from "./InlineText";
import { fullText } from "./parts";
import { summarize } from "./summary";
import { usePreview } from "./useSummary";

const FIXTURE = JSON.parse(
  readFileSync(join(import.meta.dirname, "../../../../../docs/wire/summary.json"), "utf8"),
);
const EXAMPLES: { message: Partial<Message>; en: string; ja?: string }[] = FIXTURE.slice(0, -1);
const ANN = { userId: "1", username: "ann", displayName: "Ann *Lee*" };
const forwarded = { content: "Gate code\nFriday", timestamp: "", userId: OTHER };

test.each(EXAMPLES)("summarizes like the server: $en", (example) => {
  for (const language of ["ja", "en"] as const) {
    useLanguage.setState({ language });
    const summary = summarize(
      message(1, { userId: OTHER, ...example.message }),
      { selfId: SELF, t: currentTranslator() },
      (text, mentions, isNote) => plainText(text, mentions, new Map([[ANN.userId, ANN]]), isNote),
    );
    expect(summary).toBe(example[language] ?? example.en);
  }
});

test("removes the same syntax as the server from generated texts", () => {
  const { pieces, count, checksum } = FIXTURE.at(-1);
  let state = 1;
  const next = (bound: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) | 0;
    return (state >>> 8) % bound;
  };
  const texts = Array.from({ length: count }, () =>
    Array.from({ length: 1 + next(24) }, () => pieces[next(pieces.length)]).join(""),
  );

  const units = texts.flatMap((text) => `${plainText(text)}\n`.split(""));
  expect(units.reduce((hash, unit) => (hash * 31 + unit.charCodeAt(0)) | 0, 0)).toBe(checksum);
});

test("copied text includes the poll and the forwarded text", () => {
  const poll = { options: ["Yes", "No"].map((text) => ({ text, count: 0 })) };
  expect(fullText(message(1, { content: "OK?", poll, forwarded }))).toBe(
    "OK?\n\n- Yes\n- No\n\n> Gate code\n> Friday",
  );
  expect(fullText(message(1, { content: forwarded.content, forwarded }))).toBe(forwarded.content);
});

function Preview() {
  return <p>{usePreview(message(1, { userId: SELF, content: "FYI", forwarded }))}</p>;
}

test("a preview hides the forwarded text of a blocked user", () => {
  showInChat(<Preview />, {}, { blocked: new Set([OTHER]) });
  expect(document.body).toHaveTextContent("FYI · Forwarded: Message from a blocked user");
});

test("a topic has safe links and display names, and no HTML", async () => {
  const findUsers = vi.fn(async () => [ANN]);
  showInChat(<InlineText text="[Rota](https://example.com/) @annさん <hr> [a](javascript:b)" />, {
    findUsers,
  });
  await screen.findByTitle("Rota @Ann *Lee*さん <hr> [a](javascript:b)");
  expect(screen.getByRole("link")).toHaveAttribute("href", "https://example.com/");
  expect(screen.queryByRole("separator")).toBeNull();
  expect(findUsers).toHaveBeenCalledExactlyOnceWith("ann", undefined);
});

function HeadingPreview({ note }: Pick<Message, "note">) {
  const content = "# Plan\n## Day 1\n#7 at nine";
  return <p>{usePreview(message(1, { content, ...(note && { note }) }))}</p>;
}

test("a preview omits the markers of headings only in a note", () => {
  showInChat(
    <>
      <HeadingPreview note={{}} />
      <HeadingPreview />
    </>,
  );
  expect(screen.getAllByRole("paragraph").map(({ textContent }) => textContent)).toEqual([
    "Plan Day 1 #7 at nine",
    "# Plan ## Day 1 #7 at nine",
  ]);
});
