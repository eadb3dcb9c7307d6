import { useLanguage } from "@kodama/ui/i18n";
import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, expect, test, vi } from "vitest";
import { message } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { QuickReplies } from "./QuickReplies";

const react = vi.fn();
const toggle = vi.fn();
const question = message(1);

beforeEach(() => {
  vi.clearAllMocks();
  useLanguage.setState({ language: "en" });
  const chat = {
    client: { changes: { react } },
    saved: { has: () => false, toggle },
    attempt: (call: () => unknown) => call(),
  } as unknown as Chat;
  render(
    <ChatProvider value={chat}>
      <QuickReplies message={question} />
    </ChatProvider>,
  );
});

test("a quick reply adds a reaction", async () => {
  await userEvent.click(screen.getByRole("button", { name: "Thumbs up" }));
  expect(react).toHaveBeenCalledExactlyOnceWith(question, "👍");
  expect(toggle).not.toHaveBeenCalled();
});

test("the will-look-later reply also saves the message", async () => {
  await userEvent.click(screen.getByRole("button", { name: "Will look later" }));
  expect(react).toHaveBeenCalledExactlyOnceWith(question, "あとで見ます");
  expect(toggle).toHaveBeenCalledExactlyOnceWith(question);
});
