import {
  type KodamaClient,
  type Message,
  NetworkError,
  type Poll,
  ProblemError,
} from "@kodama/client";
import { act, fireEvent, render, screen } from "@testing-library/react";
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { click, showInChat } from "../../../../test/show";
import { member, message, OTHER, room, SELF } from "../../../../test/values";
import type { Chat } from "../../../chat/chat";
import { ChatProvider } from "../../../chat/context";
import { MessageCache } from "../../../chat/store/messageCache";
import { loadParser } from "../../../markdown/parse";
import Embeds from "./Embeds";
import Forwarded from "./Forwarded";
import { permalinksIn } from "./permalinks";

beforeAll(loadParser);

const api = { baseUrl: "/api", user: async (id: string) => member(id) };

function show(fields: Partial<Message>, changes: object = {}, archived = false) {
  const base = showInChat(
    null,
    { ...api, changes },
    { rooms: new Map([["r1", room(archived ? { archived } : {})]]) },
  );
  const messageCache = new MessageCache(base.client as unknown as KodamaClient, () => undefined);
  const chat = { ...base, messageCache } as unknown as Chat;
  const view = (next: Partial<Message>) => (
    <ChatProvider value={chat}>
      <Embeds message={message(1, next)} />
    </ChatProvider>
  );
  const { rerender } = render(view(fields));
  return { chat, update: (next: Partial<Message>) => rerender(view(next)) };
}

/** A poll in which only the user has voted, for the options in `chosen`. */
function poll(chosen: readonly number[], fields: Partial<Poll> = {}) {
  const options = ["Soba", "Curry"].map((text, i) => ({
    text,
    count: Number(chosen.includes(i)),
    mine: chosen.includes(i),
  }));
  return { poll: { options, ...fields } };
}

const pressed = () =>
  screen
    .queryAllByRole("button", { pressed: true })
    .map((button) => button.querySelector(".sr-only")?.textContent);
const press = (name: string) => act(async () => click(name));

test("a vote replaces the previous one, and a second click withdraws it", async () => {
  const vote = vi.fn();
  show(poll([0]), { vote });
  await press("Curry, 0 votes");
  expect(pressed()).toEqual(["Curry, 1 vote"]);
  await press("Curry, 1 vote");
  expect(vote.mock.calls.map((call) => call[2])).toEqual([[1], []]);
});

test("quick votes in a multiple choice poll add up and are sent in order", async () => {
  let respond = (_: unknown): void => undefined;
  const vote = vi.fn().mockReturnValueOnce(
    new Promise((resolve) => {
      respond = resolve;
    }),
  );
  show(poll([], { multiple: true }), { vote });
  await press("Curry, 0 votes");
  await press("Soba, 0 votes");
  expect(vote).toHaveBeenCalledOnce();
  await act(async () => respond(undefined));
  expect(vote).toHaveBeenLastCalledWith("r1", 1, [0, 1], {
    messageId: "1001",
    seenContent: expect.any(String),
  });
});

test("a stored vote counts once, and a later vote from another device replaces it", async () => {
  const { update } = show(poll([]), { vote: vi.fn() });
  await press("Soba, 0 votes");
  update(poll([0]));
  expect(pressed()).toEqual(["Soba, 1 vote"]);
  update(poll([1]));
  expect(pressed()).toEqual(["Curry, 1 vote"]);
});

test("the server's state wins if another device overtakes a vote", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { update } = show(poll([]), { vote: vi.fn() });
  await press("Soba, 0 votes");
  update(poll([1]));
  await act(() => vi.runOnlyPendingTimersAsync());
  expect(pressed()).toEqual(["Curry, 1 vote"]);
});

test.each([
  ["closed", "Your vote was not changed, because the poll is closed."],
  ["changed", "The message was just edited. Read it, then respond again."],
  ["already_voted", expect.stringContaining("already voted in another session")],
])("a vote that is rejected with %s is reverted and explained", async (code, notice) => {
  const vote = () => Promise.reject(new ProblemError(409, code, "", undefined));
  const { chat } = show(poll([]), { vote });
  await press("Soba, 0 votes");
  expect(pressed()).toEqual([]);
  expect(chat.notify).toHaveBeenCalledWith(notice);
});

test.each([
  ["vote", "Soba, 0 votes", "Soba, 1 vote"],
  ["confirmation", "Confirm", "Confirmed"],
])(
  "a %s shows at once, and is reverted and explained without a connection",
  async (kind, before, after) => {
    let fail = (_: Error): void => undefined;
    const send = () =>
      new Promise((_, reject) => {
        fail = reject;
      });
    const { chat } = show(
      { ...poll([]), confirmations: { count: 0 } },
      { vote: send, confirm: send },
    );
    await press(before);
    screen.getByRole("button", { name: after });
    await act(async () => fail(new NetworkError("offline")));
    screen.getByRole("button", { name: before });
    expect(chat.notify).toHaveBeenCalledWith(
      `Could not change your ${kind}. The server cannot be reached. Check your connection.`,
    );
  },
);

test.each([
  ["a closed poll", true],
  ["an archived room", false],
])("%s accepts no vote", async (_, closed) => {
  const vote = vi.fn();
  show(poll([], { closed }), { vote }, !closed);
  await press("Soba, 0 votes");
  expect(vote).not.toHaveBeenCalled();
});

test("a member can confirm and withdraw, and the author cannot", async () => {
  const changes = { confirm: vi.fn(), unconfirm: vi.fn() };
  const { update } = show({ confirmations: { count: 2 } }, changes);
  await press("Confirm");
  screen.getByRole("button", { name: "3 confirmed" });
  await press("Confirmed");
  expect(changes.confirm).toHaveBeenCalledBefore(changes.unconfirm);
  update({ userId: SELF, confirmations: { count: 2 } });
  expect(screen.getAllByRole("button").map((it) => it.textContent)).toEqual([
    "2 confirmed",
    "Remind",
  ]);
});

test("a preview shows the real host and plain text, and links only to web pages", () => {
  show({
    links: [
      { url: "https://example.com/a", site: "Bank", title: "<b>Title</b>" },
      { url: "mailto:a@example.com" },
    ],
  });
  expect(screen.getByRole("link").textContent).toBe("example.com · Bank<b>Title</b>");
});

test.each([
  [403, "not_allowed"],
  [404, "not_found"],
  [422, "invalid"],
])("a linked message is unavailable after a %i", async (status, code) => {
  show(
    { content: `${location.origin}/r/r2/5` },
    { message: () => Promise.reject(new ProblemError(status, code, "", undefined)) },
  );
  await screen.findByText(/you do not have access/);
});

test.each([
  ["URL/1 URL/1 [label](URL/2)", [1, 2]],
  ["> - URL/thread/3/4\n\nURL/thread/3", [4, 3]],
  ["URL/1 URL/2 URL/3 URL/4", [1, 2, 3]],
  ["`URL/1` URL URL/0 URL/about URL%zz/1 https://example.com/r/r1/1", []],
])("finds the message links in %j", (text, seqs) => {
  expect(
    permalinksIn(text.replaceAll("URL", `${location.origin}/r/r1`)).map(({ seq }) => seq),
  ).toEqual(seqs);
});

test("a forward of a blocked user's message is collapsed", () => {
  showInChat(<Forwarded id="text" forwarded={message(1)} />, api, { blocked: new Set([OTHER]) });
  expect(screen.queryByText("message 1")).toBeNull();
  click("Show");
  screen.getByText("message 1");
});

test("reads the message again when the URL of a thumbnail stops working", async () => {
  const links = (imageUrl: string) => ({ links: [{ url: "https://example.com", imageUrl }] });
  const thumbnail = () => screen.getByRole("link").querySelector("img");
  const fail = () => act(async () => void fireEvent.error(thumbnail() as HTMLImageElement));
  const { update } = show(links("/link-images/a"), {
    message: async () => message(1, links("/link-images/a?key=new")),
  });

  await fail();
  update(links("/link-images/a"));
  expect(thumbnail()?.getAttribute("src")).toBe("/api/link-images/a?key=new");

  await fail();
  expect(thumbnail()).toBeNull();
});
