import { type BotResponse, ProblemError, type RoomCommand } from "@kodama/client";
import { render, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, expect, test, vi } from "vitest";
import { room, SELF } from "../../../test/values";
import { tabId } from "../../browser/tabId";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import { useLanguage } from "../../i18n/i18n";
import { Composer } from "./Composer";

const DEPLOY: RoomCommand = {
  name: "deploy",
  hint: "[where]",
  description: "Brings the newest version",
  userId: "u-bot",
};

function setUp(commands: () => Promise<readonly RoomCommand[]> = async () => [DEPLOY]) {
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
  const client = {
    send,
    typing: vi.fn(),
    api: { bots: { commands, run, shortcuts, runShortcut }, files: {} },
  };
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  store.setState({ rooms: new Map([["r1", room({ lastSeq: 7 })]]) });
  const chat = {
    client,
    store,
    notify: vi.fn(),
    attempt: (call: () => unknown) => call(),
  } as unknown as Chat;
  render(
    <ChatProvider value={chat}>
      <Composer room={room()} />
    </ChatProvider>,
  );
  return {
    shortcuts,
    runShortcut,
    run,
    send,
    store,
    box: screen.getByRole("textbox", { name: "Message to #general" }),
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

test.each(["/etc/hosts is wrong", "/shrug"])("%s is a message", async (text) => {
  const { run, send, box } = setUp();
  await userEvent.type(box, `${text}{Enter}`);
  await waitFor(() => expect(send).toHaveBeenCalledExactlyOnceWith("r1", text));
  expect(run).not.toHaveBeenCalled();
  expect(box).toHaveValue("");
});

test("sends a plain message if the server does not support commands", async () => {
  const { send, box } = setUp(() => Promise.reject(new Error("404")));
  await userEvent.type(box, "/deploy{Enter}");
  await waitFor(() => expect(send).toHaveBeenCalledExactlyOnceWith("r1", "/deploy"));
});
