import type { Member } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { act, fireEvent, render, screen } from "@testing-library/react";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { entry, member, message, OTHER, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { MentionStore } from "../../chat/store/mentions";
import { Refresher } from "../../chat/store/refresher";
import { createChatStore } from "../../chat/store/store";
import { MentionContext } from "../../markdown/Markdown";
import { UserMention } from "../users/UserMention";
import { MessageRow } from "./MessageRow";
import { RowBuilder } from "./rows";

function show(
  messages: Parameters<RowBuilder["build"]>[0],
  pending: Parameters<RowBuilder["build"]>[1] = [],
  readers: readonly Member[] = [],
) {
  const client = { retry: vi.fn(), discard: vi.fn() };
  const users = { request: vi.fn() };
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const mentions = new MentionStore(
    { mentions: vi.fn(), myState: vi.fn() },
    SELF,
    new Refresher(() => false),
  );
  const chat = { client, store, users, mentions } as unknown as Chat;
  const rows = new RowBuilder().build(messages, pending, {
    selfId: SELF,
    newSince: null,
    hasBefore: true,
    events: [],
  });
  const row = rows.at(-1);
  if (row?.kind !== "bubble") {
    throw new Error("no bubble");
  }
  render(
    <ChatProvider value={chat}>
      <MentionContext.Provider value={UserMention}>
        <MessageRow
          row={row}
          layout="column"
          isRead={readers.length > 0}
          readers={readers}
          isNewest
        />
      </MentionContext.Provider>
    </ChatProvider>,
  );
  return { client, users, store, mentions };
}

const delivery = () => screen.getByTestId("delivery").dataset["delivery"];

beforeEach(() => {
  useLanguage.setState({ language: "en" });
});

describe("MessageRow", () => {
  it("collapses a blocked user's message until the reader shows it", () => {
    const { store } = show([message(1)]);
    act(() => store.setState({ blocked: new Set([OTHER]) }));
    expect(screen.queryByText("message 1")).toBeNull();
    expect(screen.getByRole("article")).toHaveAccessibleDescription("Message from a blocked user");
    fireEvent.click(screen.getByRole("button", { name: "Show" }));
    expect(screen.getByText("message 1")).toBeVisible();
    expect(screen.getByRole("article")).toHaveFocus();
  });

  it("shows a message in a blocked user's name only if its type is reserved", () => {
    const { store } = show([message(1, { messageType: "shop.paid" })]);
    const reserve = (type: string) =>
      act(() =>
        store.setState(({ self }) => ({
          blocked: new Set([OTHER]),
          self: { ...self, backendMessageTypes: [type] },
        })),
      );
    reserve("shop.shipped");
    expect(screen.getByText("Message from a blocked user")).toBeVisible();
    reserve("shop.paid");
    expect(screen.queryByText("Message from a blocked user")).toBeNull();
  });

  it("marks a guest who also has a status", () => {
    const { store } = show([message(1)]);
    act(() =>
      store.setState({
        users: new Map([[OTHER, member(OTHER, { guest: true, status: { emoji: "🌴" } })]]),
      }),
    );
    expect(screen.getByText("Guest")).toBeVisible();
    expect(screen.getByText("🌴")).toBeVisible();
  });

  it("highlights a group mention only if the server lists it", () => {
    const sent = message(1, {
      content: "🎉 @here",
      groupMentions: [{ from: 2, to: 7, here: true }],
    });
    const { mentions } = show([sent]);
    expect(screen.getByText("@here")).not.toHaveClass("bg-current/10");
    act(() => mentions.list.change(() => [sent]));
    expect(screen.getByText("@here")).toHaveClass("bg-current/10");
  });

  it("shows the queued state while a message is pending", () => {
    show([], [entry({ state: "queued" })]);
    expect(delivery()).toBe("queued");
    expect(screen.getByText("Waiting to be sent")).toBeInTheDocument();
  });

  it("shows the acked state once the server has the message", () => {
    show([], [entry({ state: "acked" })]);
    expect(delivery()).toBe("acked");
  });

  it("lists the members who have read up to the message", () => {
    const readers = ["Ann", "Ben", "Cem"].map((displayName) =>
      member(displayName, { displayName }),
    );
    show([message(1, { userId: SELF })], [], readers);
    expect(delivery()).toBe("read");
    fireEvent.click(screen.getByRole("button", { name: "3 people have read up to here" }));
    expect(screen.getAllByRole("listitem").map((item) => item.textContent?.slice(-3))).toEqual([
      "Ann",
      "Ben",
      "Cem",
    ]);
  });

  it("offers to retry or discard a rejected message", async () => {
    const rejection = { code: "rate_limited", message: "too fast" };
    const { client } = show([], [entry({ clientId: "x", state: "refused", refusal: rejection })]);
    expect(delivery()).toBe("refused");
    expect(screen.getByText("You are sending too fast. Wait a moment.")).toBeInTheDocument();
    fireEvent.click(screen.getByRole("button", { name: "Resend" }));
    expect(client.retry).toHaveBeenCalledExactlyOnceWith("x");
    fireEvent.click(await screen.findByRole("button", { name: "Discard" }));
    expect(client.discard).not.toHaveBeenCalled();
    fireEvent.click(screen.getByRole("button", { name: "Discard" })); // in the confirmation
    expect(client.discard).toHaveBeenCalledExactlyOnceWith("x");
  });

  it("fetches the name of an unknown author", () => {
    const { users } = show([message(1)]);
    expect(users.request).toHaveBeenCalledWith(OTHER);
    expect(screen.queryByTestId("delivery")).toBeNull();
  });
});
