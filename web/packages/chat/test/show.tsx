import type { KodamaApi } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { act, fireEvent, render, screen, within } from "@testing-library/react";
import type { ReactNode } from "react";
import { vi } from "vitest";
import type { Chat } from "../src/chat/chat";
import { ChatProvider } from "../src/chat/context";
import { type ChatState, createChatStore } from "../src/chat/store/store";
import { UserCache } from "../src/chat/store/users";
import { CommandProvider } from "../src/commands/context";
import { member, SELF } from "./values";

const NO_COMMANDS = { load: async () => [], navigate: () => undefined };

/** Renders a component in English, in a chat that has only the given API calls. */
export function showInChat(children: ReactNode, api: object = {}, state: Partial<ChatState> = {}) {
  useLanguage.setState({ language: "en" });
  const store = createChatStore(member(SELF));
  store.setState(state);
  const client = { api, userId: SELF, send: vi.fn(), typing: vi.fn() };
  const chat = { client, store, users: new UserCache(api as KodamaApi, store), notify: vi.fn() };
  render(
    <ChatProvider value={chat as unknown as Chat}>
      <CommandProvider {...NO_COMMANDS}>{children}</CommandProvider>
    </ChatProvider>,
  );
  return chat;
}

export const click = (name: string) => fireEvent.click(screen.getByRole("button", { name }));

/** Clicks the button that confirms in the topmost dialog. */
export const confirm = (name: string) =>
  act(async () => within(screen.getByRole("dialog")).getByRole("button", { name }).click());

export const fill = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
