import { type BotResponse, type BotsApi, ProblemError } from "@kodama/client";
import { tabId } from "@kodama/ui/browser";
import { useLanguage } from "@kodama/ui/i18n";
import { act, render, screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, expect, test, vi } from "vitest";
import { member, message, SELF } from "../../../../test/values";
import type { Chat } from "../../../chat/chat";
import { ChatProvider } from "../../../chat/context";
import { createChatStore } from "../../../chat/store/store";
import MessageButtons from "./MessageButtons";

const question = message(1, {
  buttons: [
    { id: "yes", label: "Deploy", style: "primary" },
    { id: "no", label: "Wait" },
  ],
});
const press = vi.fn<BotsApi["press"]>();
const newChat = () =>
  ({
    client: { api: { bots: { press } } },
    store: createChatStore(member(SELF)),
  }) as unknown as Chat;

/** Renders the message and returns a function that re-renders it with a changed one. */
function show() {
  const chat = newChat();
  const page = (shown = question) => (
    <ChatProvider value={chat}>
      <article tabIndex={-1}>
        <MessageButtons message={shown} />
      </article>
    </ChatProvider>
  );
  const { rerender } = render(page());
  return (shown: typeof question) => rerender(page(shown));
}

const button = (name: string) => screen.getByRole("button", { name });

beforeEach(() => {
  press.mockReset();
  useLanguage.setState({ language: "en" });
});

test("a button is submitted once, and the bot's response can be dismissed", async () => {
  let answer: (answer: BotResponse) => void = () => undefined;
  press.mockReturnValueOnce(
    new Promise((resolve) => {
      answer = resolve;
    }),
  );
  show();
  await userEvent.tab();
  await userEvent.keyboard("{Enter}{Enter}");
  await userEvent.click(button("Wait"));
  expect(press).toHaveBeenCalledExactlyOnceWith("r1", 1, "yes", {
    messageId: "1001",
    askConfirmation: true,
    tabId: tabId(),
  });
  expect(button("Deploy")).toHaveAttribute("aria-busy", "true");

  await act(async () => answer({ text: "It is **under way**" }));
  expect(screen.getByRole("status")).toHaveTextContent("Only you can see thisIt is under way");
  expect(button("Deploy")).toHaveAttribute("aria-busy", "false");
  await userEvent.click(button("Dismiss"));
  expect(screen.getByRole("status")).toBeEmptyDOMElement();
});

test("a bot failure shows a readable error and can be retried", async () => {
  press.mockRejectedValueOnce(new ProblemError(502, "bot_failed", "status 500", undefined));
  press.mockResolvedValueOnce({});
  show();
  await userEvent.click(button("Deploy"));
  expect(screen.getByRole("status")).toHaveTextContent("The bot did not respond.");
  await userEvent.click(button("Deploy"));
  expect(press).toHaveBeenCalledTimes(2);
  expect(screen.getByRole("status")).toBeEmptyDOMElement();
});

test("when the pressed button is removed, its message gets focus and the response stays", async () => {
  press.mockResolvedValueOnce({ text: "Thank you" });
  const change = show();
  await userEvent.click(button("Deploy"));
  change(message(1, { content: "Deployed" }));
  expect(screen.queryByRole("button", { name: "Deploy" })).toBeNull();
  expect(screen.getByRole("article")).toHaveFocus();
  expect(screen.getByText("Thank you")).toBeVisible();
});

test("a message that is shown twice opens one confirmation dialog", async () => {
  await import("./ConfirmPressDialog");
  press.mockResolvedValueOnce({ confirmation: { confirmLabel: "Proceed", danger: true } });
  press.mockResolvedValueOnce({});
  render(
    <ChatProvider value={newChat()}>
      <MessageButtons message={question} />
      <aside>
        <MessageButtons message={question} />
      </aside>
    </ChatProvider>,
  );
  await userEvent.click(within(screen.getByRole("complementary")).getByText("Deploy"));
  expect(await screen.findAllByText("Proceed")).toHaveLength(1);

  await userEvent.click(button("Proceed"));
  expect(press).toHaveBeenLastCalledWith("r1", 1, "yes", { messageId: "1001", tabId: tabId() });
  expect(screen.queryByText("Proceed")).toBeNull();
});

test("the confirmation dialog stays open when its message is remounted", async () => {
  press.mockResolvedValueOnce({ confirmation: { confirmLabel: "Proceed", danger: true } });
  const chat = newChat();
  const page = (layout: string) => (
    <ChatProvider value={chat}>
      <MessageButtons key={layout} message={question} />
    </ChatProvider>
  );
  const { rerender } = render(page("wide"));
  await userEvent.click(button("Deploy"));
  await screen.findByText("Proceed");

  rerender(page("narrow"));

  expect(button("Proceed")).toBeVisible();
});
