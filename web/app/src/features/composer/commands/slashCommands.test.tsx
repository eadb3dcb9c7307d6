import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { CommandProvider } from "@kodama/chat/commands";
import { Composer } from "@kodama/chat/composer";
import { room, SELF } from "@kodama/chat/testing";
import { type BotResponse, ProblemError, type RoomCommand } from "@kodama/client";
import { tabId } from "@kodama/ui/browser";
import { useLanguage } from "@kodama/ui/i18n";
import { render, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, expect, test, vi } from "vitest";
import { LEAVE } from "../../rooms/roomCommands";
import { REMIND } from "../../saved/remindCommand";

const DEPLOY: RoomCommand = {
  name: "deploy",
  hint: "[where]",
  description: "Brings the newest version",
  userId: "u-bot",
};

function setUp(
  commands: () => Promise<readonly RoomCommand[]> = async () => [DEPLOY],
  rootSeq?: number,
) {
  const run = vi.fn<(roomId: string, name: string, text: string) => Promise<BotResponse>>();
  const runShortcut = vi.fn();
  const shortcuts = vi.fn(async () => [
    {
      userId: "u-bot",
      botName: "Ops",
      type: "global",
      callbackId: "plan",
      name: "Plan Deployment",
    },
    { userId: "u-bot", botName: "Ops", type: "message", callbackId: "file", name: "Plan this" },
  ]);
  const send = vi.fn();
  const sendMessage = vi.fn();
  const setReminder = vi.fn();
  const messages = async () => ({
    messages: sendMessage.mock.calls.map(([, note]) => ({ ...note, messageId: "note" })),
  });
  const client = {
    send,
    typing: vi.fn(),
    api: {
      bots: { commands, run, shortcuts, runShortcut },
      files: {},
      sendMessage,
      messages,
      setReminder,
    },
  };
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  store.setState({ rooms: new Map([["r1", room({ lastSeq: 7 })]]) });
  const chat = {
    client,
    store,
    notify: vi.fn(),
    rooms: { direct: async () => room({ roomId: "notes" }) },
    saved: { list: { load: vi.fn() }, cancelRemoval: vi.fn() },
    attempt: (call: () => unknown) => call(),
  } as unknown as Chat;
  render(
    <ChatProvider value={chat}>
      <CommandProvider load={async () => [REMIND, LEAVE]} navigate={vi.fn()}>
        <Composer room={room()} {...(rootSeq && { rootSeq })} />
      </CommandProvider>
    </ChatProvider>,
  );
  return {
    shortcuts,
    runShortcut,
    run,
    send,
    sendMessage,
    setReminder,
    store,
    box: screen.getByRole("textbox"),
  };
}

beforeEach(() => useLanguage.setState({ language: "en" }));

test("suggests and runs a command and shows its ephemeral response", async () => {
  const { run, send, store, box } = setUp();
  run.mockResolvedValueOnce({ text: "Under way" });
  await userEvent.type(box, "/d");
  const option = await screen.findByRole("option", { name: /deploy/ });
  await waitFor(() => expect(option).toHaveTextContent("/deploy[where]Brings the newest version"));
  await userEvent.keyboard("{Enter}");
  expect(box).toHaveValue("/deploy ");
  expect(screen.getByText("Runs /deploy [where]")).toBeVisible();

  await userEvent.type(box, "staging{Enter}");
  expect(run).toHaveBeenCalledExactlyOnceWith("r1", "deploy", "staging", { tabId: tabId() });
  await waitFor(() => expect(box).toHaveValue(""));
  expect(send).not.toHaveBeenCalled();
  expect(store.getState().commandResponses.get("r1")).toMatchObject([
    { userId: "u-bot", afterSeq: 7, command: "/deploy staging", text: "Under way" },
  ]);
});

test("loads global shortcuts after a slash, and runs one", async () => {
  const { shortcuts, runShortcut, send, box } = setUp();
  expect(shortcuts).not.toHaveBeenCalled();
  await userEvent.type(box, "/plan");
  expect(await screen.findByRole("option")).toHaveTextContent("Plan DeploymentOps");
  await userEvent.keyboard("{Enter}");

  expect(runShortcut).toHaveBeenCalledExactlyOnceWith("u-bot", {
    callbackId: "plan",
    roomId: "r1",
    tabId: tabId(),
  });
  expect(shortcuts).toHaveBeenCalledOnce();
  expect(box).toHaveValue("");
  expect(send).not.toHaveBeenCalled();
});

test("runs a fully typed command although a shortcut contains its name", async () => {
  const { run, runShortcut, box } = setUp();
  run.mockResolvedValueOnce({});
  await userEvent.type(box, "/dep");
  await screen.findByRole("option", { name: /Plan Deployment/ });
  await userEvent.keyboard("loy{Enter}");

  expect(run).toHaveBeenCalledOnce();
  expect(runShortcut).not.toHaveBeenCalled();
});

test("keeps the draft when the bot fails to respond", async () => {
  const { run, store, box } = setUp();
  run.mockRejectedValueOnce(new ProblemError(502, "bot_failed", "timed out", undefined));
  await userEvent.type(box, "/deploy staging{Enter}");
  expect(await screen.findByRole("alert")).toHaveTextContent("The bot did not respond.");
  expect(box).toHaveValue("/deploy staging");
  expect(store.getState().commandResponses.size).toBe(0);
});

test.each(["/etc/hosts is wrong", " /tmp is full", "/ 2"])("%s is a message", async (text) => {
  const { run, send, box } = setUp();
  await userEvent.type(box, `${text}{Enter}`);
  await waitFor(() => expect(send).toHaveBeenCalledOnce());
  expect(send.mock.calls[0]?.[1].trim()).toBe(text.trim());
  expect(run).not.toHaveBeenCalled();
  expect(box).toHaveValue("");
});

test.each([
  ["/remnid me", "There is no command /remnid. Did you mean /remind?", async () => []],
  ["/leave me alone", "The command /leave cannot run here", async () => []],
  ["/remind me tomorrow x", "could not be loaded", () => Promise.reject(new Error("offline"))],
])("%s is posted only after a question", async (text, reason, commands) => {
  const { send, sendMessage, box } = setUp(commands);
  await userEvent.type(box, `${text}{Enter}`);
  expect(await screen.findByRole("dialog")).toHaveTextContent(reason);
  await userEvent.keyboard("{Enter}");
  expect(send).not.toHaveBeenCalled();
  expect(box).toHaveValue(text);

  await userEvent.type(box, "{Enter}");
  await userEvent.click(await screen.findByRole("button", { name: "Send as message" }));
  await waitFor(() => expect(send).toHaveBeenCalledExactlyOnceWith("r1", text));
  expect(sendMessage).not.toHaveBeenCalled();
});

test.each([
  ["/remind me tomorrow to call Ben", "call Ben", undefined],
  ["／リマインド 明日ベンに電話", "ベンに電話", undefined],
  ["/remind明日ベンに電話", "ベンに電話", 1],
])("%s sets a reminder on a private note", async (text, content, rootSeq) => {
  vi.setSystemTime(new Date("2027-01-13T10:00"));
  const { send, sendMessage, setReminder, box } = setUp(undefined, rootSeq);
  await userEvent.type(box, `${text}{Enter}`);
  await waitFor(() => expect(box).toHaveValue(""));
  expect(sendMessage.mock.calls).toMatchObject([["notes", { content }]]);
  expect(setReminder.mock.calls).toEqual([["note", new Date("2027-01-14T09:00").toISOString()]]);
  expect(send).not.toHaveBeenCalled();
});

test("/remind asks for a missing time, and canceling keeps the draft", async () => {
  const { sendMessage, box } = setUp();
  await userEvent.type(box, "/remind me to call Ben{Enter}");
  expect(await screen.findByLabelText("Note")).toHaveValue("call Ben");
  await userEvent.click(screen.getByRole("button", { name: "Cancel" }));
  await waitFor(() => expect(box).not.toHaveAttribute("readonly"));
  expect(box).toHaveValue("/remind me to call Ben");
  expect(sendMessage).not.toHaveBeenCalled();
});

test("a bot's command keeps the name of a built-in command", async () => {
  const { run, setReminder, box } = setUp(async () => [{ ...DEPLOY, name: "remind" }]);
  run.mockResolvedValueOnce({});
  await userEvent.type(box, "/rem");
  expect(await screen.findByRole("option")).toHaveTextContent("/remind[where]");
  await userEvent.keyboard("ind me tomorrow to call{Enter}");
  await waitFor(() => expect(box).toHaveValue(""));
  expect(run.mock.calls).toMatchObject([["r1", "remind", "me tomorrow to call", {}]]);
  expect(setReminder).not.toHaveBeenCalled();
});
