import { NetworkError, ProblemError, type Room } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { act, fireEvent, render, screen, waitFor, within } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { click, fill } from "../../../../test/show";
import { member, room, SELF } from "../../../../test/values";
import type { Chat } from "../../../chat/chat";
import { ChatProvider } from "../../../chat/context";
import { Refresher } from "../../../chat/store/refresher";
import { createChatStore } from "../../../chat/store/store";
import { ComposerArea } from "../ComposerArea";

const BOX = "Message to #general";

function show(change: Partial<Room> = {}, thread: { rootSeq?: number } = {}) {
  useLanguage.setState({ language: "en" });
  const stored = { scheduledId: "s1", state: "waiting", sendAt: "2027-03-01T12:00:00Z" };
  const create = vi.fn(async (_: { clientId: string }) => stored);
  const preview = vi.fn(async (repeat: object) => ({ repeat, next: ["2027-03-01T12:00:00Z"] }));
  const scheduled = {
    create,
    preview,
    update: async () => stored,
    list: async () => ({ scheduled: [] }),
  };
  const client = { userId: SELF, api: { scheduled }, send: vi.fn(), typing: vi.fn(), on: vi.fn() };
  const chat = {
    client,
    store: createChatStore(member(SELF)),
    refresher: new Refresher(() => true),
    notify: vi.fn(),
  };
  render(
    <ChatProvider value={chat as unknown as Chat}>
      <ComposerArea room={room(change)} {...thread} />
    </ChatProvider>,
  );
  return { send: client.send, create, preview, notify: chat.notify };
}

function choose(name: string): void {
  click("Message options");
  fireEvent.click(screen.getByRole("menuitem", { name }));
}

test("keeps the draft if scheduling fails, and retries with the same client ID", async () => {
  const { send, create } = show({}, { rootSeq: 3 });
  create.mockRejectedValueOnce(new ProblemError(503, "busy", "busy", undefined));
  fill("Reply", "hello");
  choose("Send later");
  await screen.findByRole("dialog");
  click("Schedule");
  await screen.findByRole("alert");
  expect(screen.getByLabelText("Reply")).toHaveValue("hello");

  click("Schedule");
  await waitFor(() => expect(screen.getByLabelText("Reply")).toHaveValue(""));
  const [first, second] = create.mock.calls.map(([message]) => message);
  expect(second).toMatchObject({ clientId: first?.clientId, content: "hello", threadSeq: 3 });
  expect(send).not.toHaveBeenCalled();
});

test("saves a rule only with its preview, and keeps the text while offline", async () => {
  const { create, preview } = show();
  preview.mockRejectedValueOnce(new NetworkError("offline"));
  fill(BOX, "Stand-up");
  choose("Send later");
  await screen.findByRole("dialog");
  click("Repeat");
  expect(await screen.findByRole("alert")).toHaveTextContent("only with a connection");
  expect(screen.getByRole("button", { name: "Schedule" })).toBeDisabled();
  expect(screen.getByLabelText(BOX)).toHaveValue("Stand-up");

  act(() => void dispatchEvent(new Event("online")));
  await screen.findByText("Next dates");
  fill("Repeat", "monthly_date");
  expect(screen.getByRole("button", { name: "Schedule" })).toBeDisabled();
  fill("Day of the month", "25");
  await screen.findByText("Next dates");
  click("Schedule");
  await waitFor(() => expect(screen.getByLabelText(BOX)).toHaveValue(""));
  expect(create.mock.calls).toMatchObject([
    [{ content: "Stand-up", repeat: { kind: "monthly_date", dayOfMonth: 25, time: "09:00" } }],
  ]);
});

test("rejects a time in the past", async () => {
  const { create } = show();
  fill(BOX, "hello");
  choose("Send later");
  fireEvent.click(await screen.findByRole("radio", { name: "Custom time" }));
  fill("Date", "2020-01-01");
  click("Schedule");
  expect(await screen.findByRole("alert")).toHaveTextContent("Choose a time in the future");
  expect(create).not.toHaveBeenCalled();
});

test("sends a poll with distinct options and the draft as its question", async () => {
  const { send } = show();
  fill(BOX, "Lunch?");
  choose("Create a poll");
  const submit = within(await screen.findByRole("dialog")).getByRole("button", { name: "Send" });
  fill("Option 1", "Soba");
  fill("Option 2", "Soba ");
  expect(submit).toBeDisabled();
  fill("Option 2", "Udon");
  click("Add an option");
  fireEvent.click(submit);
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  const poll = { options: ["Soba", "Udon"], multiple: false, anonymous: false };
  expect(send).toHaveBeenCalledExactlyOnceWith("r1", "Lunch?", expect.objectContaining({ poll }));
  expect(screen.getByLabelText(BOX)).toHaveValue("");
});

/** Opens the poll dialog and enters two options. */
async function startPoll(): Promise<void> {
  choose("Create a poll");
  await screen.findByLabelText("Option 1");
  fill("Option 1", "Soba");
  fill("Option 2", "Udon");
}

const clickInDialog = (name: string) =>
  fireEvent.click(within(screen.getByRole("dialog")).getByRole("button", { name }));

test("schedules a poll, which survives going back from the time dialog", async () => {
  const { send, create } = show();
  fill(BOX, "Lunch?");
  await startPoll();
  clickInDialog("Send later");
  await waitFor(() => expect(document.activeElement).toHaveAttribute("type", "radio"));
  clickInDialog("Cancel");
  clickInDialog("Send later");
  clickInDialog("Schedule");
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  expect(create.mock.calls).toMatchObject([
    [{ content: "Lunch?", poll: { options: ["Soba", "Udon"] } }],
  ]);
  expect(screen.getByLabelText(BOX)).toHaveValue("");
  expect(send).not.toHaveBeenCalled();
});

test("restores a discarded poll with Undo", async () => {
  const { notify } = show();
  await startPoll();
  clickInDialog("Close");
  fireEvent.click(await screen.findByRole("button", { name: "Discard the poll" }));
  expect(screen.queryByRole("button", { name: "Discard the poll" })).toBeNull();

  act(() => notify.mock.lastCall?.[1].run());
  choose("Create a poll");
  expect(await screen.findByLabelText("Option 2")).toHaveValue("Udon");
});

test("sends a poll that asks for confirmation", async () => {
  const { send } = show();
  choose("Ask for confirmation");
  await startPoll();
  fill("Question", "Lunch?");
  clickInDialog("Send");
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  expect(send.mock.calls).toMatchObject([
    ["r1", "Lunch?", { confirm: true, poll: { options: ["Soba", "Udon"] } }],
  ]);
});

test("asks for confirmation of one message only", () => {
  const { send } = show();
  choose("Ask for confirmation");
  for (const text of ["first", "second"]) {
    fill(BOX, text);
    click("Send");
  }
  expect(send.mock.calls).toEqual([
    ["r1", "first", expect.objectContaining({ confirm: true })],
    ["r1", "second"],
  ]);
});

test("shows members a note where only admins post", async () => {
  show({ postsFrom: "admins", role: "member" });
  await screen.findByText(/Only room admins can post here/);
  expect(screen.queryByRole("textbox")).toBeNull();
});

test.each([
  ["member", 0],
  ["admin", 1],
] as const)("the role %s can reply where only admins post, with %i room options", (role, count) => {
  show({ postsFrom: "admins", role }, { rootSeq: 3 });
  expect(screen.getByRole("textbox", { name: "Reply" })).toBeVisible();
  expect(screen.queryAllByRole("checkbox")).toHaveLength(count);
});
