import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { message, room, SELF } from "@kodama/chat/testing";
import type { SearchResultPage } from "@kodama/client";
import { render, screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { afterEach, expect, test, vi } from "vitest";
import { until } from "../../../../testing/until";
import { SearchPage } from "./SearchPage";

const PDF = { fileId: "1", name: "may.pdf", contentType: "application/pdf", size: 9 };
const SLIDES = { ...PDF, fileId: "2", name: "talk.pptx", contentType: "application/zip" };
const SHEET = { ...SLIDES, fileId: "3", name: "invoices.xlsx" };
const OTHER = { ...SLIDES, fileId: "4", name: "photos.zip" };
const WITH_FILES = message(5, {
  files: [PDF, SLIDES, SHEET, OTHER],
});
const FILE_MATCHES = [
  { fileId: "1", excerpt: "🌸 *Invoice* for May", matches: [[3, 10]], page: 3 },
  { fileId: "2", excerpt: "Open invoices", matches: [[5, 13]], page: 7 },
] as const;
const IN_FILES = { messages: [], closeMatches: [{ ...WITH_FILES, fileMatches: FILE_MATCHES }] };

afterEach(() => localStorage.clear());

/** Opens the page at a fragment, with a server that returns one page for every query. */
async function show(fragment: string, page: SearchResultPage) {
  history.replaceState(null, "", `/search#${fragment}`);
  const find = async () => [];
  const search = vi.fn(async (_query: string, _options: object) => page);
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  store.setState({ rooms: new Map([["r1", room()]]) });
  const chat = {
    client: { api: { search, channels: find } },
    store,
    users: new Proxy({ find }, { get: (users, name) => Reflect.get(users, name) ?? vi.fn() }),
    rooms: { find },
  };
  render(
    <ChatProvider value={chat as unknown as Chat}>
      <SearchPage context={undefined} Detail={() => null} Room={() => null} />
    </ChatProvider>,
  );
  await screen.findAllByRole("link");
  return search;
}

const textsOf = (elements: Iterable<Element>) => [...elements].map((item) => item.textContent);
const linksOf = (parent: HTMLElement) =>
  within(parent)
    .getAllByRole("link")
    .map((link) => link.getAttribute("href"));

test("groups replies below the first message of their thread, and lists close matches last", async () => {
  const replies = { count: 4, lastSeq: 9, lastAt: "2026-01-15T03:09:00.000Z", userIds: [] };
  await show("q=a", {
    messages: [message(9, { threadSeq: 1 }), message(8), message(7, { threadSeq: 1 })],
    closeMatches: [message(6, { threadSeq: 2 }), message(2)],
    threads: [message(1, { content: "The plan", replies }), message(2)],
    nextCursor: "x",
  });

  const exact = screen.getByRole("region", { name: "Messages" });
  expect(within(exact).getAllByRole("listitem").map(linksOf)).toEqual([
    ["/search/r/r1/thread/1/9#q=a", "/search/r/r1/thread/1/7#q=a"],
    ["/search/r/r1/8#q=a"],
  ]);
  expect(within(exact).getAllByRole("listitem")[0]).toHaveTextContent(/^The plan4 replies/);
  const close = screen.getByRole("region", { name: "Close matches" });
  expect(linksOf(close)).toEqual(["/search/r/r1/2#q=a", "/search/r/r1/thread/2/6#q=a"]);
  expect(within(close).getAllByText("message 2")).toHaveLength(1);
});

test("quotes the question that a close match answers, but not the first message of its thread", async () => {
  const question = {
    ...message(1, { content: "Where is the key?" }),
    matches: [[13, 16]],
  } as const;
  await show("q=key", {
    messages: [],
    closeMatches: [
      { ...message(2, { content: "At the desk" }), contextSeq: 1 },
      { ...message(3, { threadSeq: 1 }), contextSeq: 1 },
    ],
    threads: [question],
    context: [question],
  });

  const [answer, reply] = screen.getAllByRole("link");
  expect(answer).toHaveTextContent(/Where is the key\?At the desk$/);
  expect(answer?.querySelector("blockquote mark")).toHaveTextContent("key");
  expect(reply).not.toHaveTextContent("Where is the key?");
});

test("shows the excerpt and the page of a match in a file, as plain text", async () => {
  await show("q=invoice", IN_FILES);

  const hit = screen.getByRole("link");
  expect(hit).toHaveTextContent(/may\.pdf.*Page 3🌸 \*Invoice\* for May.*talk\.pptx.*Slide 7/);
  expect(textsOf(hit.querySelectorAll("mark"))).toEqual(["Invoice", "invoices", "invoice"]);
});

test("labels the excerpt of a voice message as a model's transcript", async () => {
  const voice = { ...PDF, name: "voice-message-1.m4a", contentType: "audio/mp4", durationMs: 900 };
  const hit = { ...message(5, { files: [voice, SLIDES] }), fileMatches: FILE_MATCHES };
  await show("q=invoice", { messages: [], closeMatches: [hit] });

  expect(screen.getAllByText("Transcript made by a model")).toHaveLength(1);
});

test("the Files tab lists the files that match by text or name, and filters them by type", async () => {
  const search = await show("q=invoice&tab=files&sort=best", IN_FILES);
  const names = () => textsOf(document.querySelectorAll("[data-row] bdi[dir=ltr]"));

  expect(search.mock.lastCall).toMatchObject(["invoice has:file", { close: true, sort: "best" }]);
  expect(names()).toEqual(["may.pdf", "talk.pptx", "invoices.xlsx"]);
  await userEvent.selectOptions(
    screen.getByRole("combobox", { name: "File type" }),
    "Spreadsheets",
  );
  expect(names()).toEqual(["invoices.xlsx"]);
  expect(location.hash).toBe("#q=invoice&sort=best&tab=files&type=spreadsheet");
});

test("chips add and remove the filters for own, pinned, saved and thread messages", async () => {
  const search = await show("q=a&sort=unknown", { messages: [message(1)] });

  for (const name of ["From me", "Pinned", "Saved", "In a thread"]) {
    await userEvent.click(screen.getByRole("button", { name, pressed: false }));
  }
  await userEvent.click(screen.getByRole("button", { name: "Saved", pressed: true }));

  screen.getByRole("button", { name: "From me", pressed: true });
  await until(() =>
    expect(search.mock.lastCall).toMatchObject([
      "a from:me is:pinned is:thread",
      { sort: "newest" },
    ]),
  );
});

test("shows a note without the markers of its headings", async () => {
  const note = message(1, { content: "# Plan\nAt nine", note: {} });
  await show("q=plan", { messages: [{ ...note, matches: [[2, 6]] }] });

  const hit = within(screen.getByRole("region", { name: "Messages" })).getByText("Plan");
  expect(hit.parentElement).toHaveTextContent(/^Plan At nine$/);
});
