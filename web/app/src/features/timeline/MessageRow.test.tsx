import type { Member } from "@kodama/client";
import { fireEvent, render, screen } from "@testing-library/react";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { entry, member, message, OTHER, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import { useLanguage } from "../../i18n/i18n";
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
  const chat = { client, store, users } as unknown as Chat;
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
      <MessageRow
        row={row}
        layout="column"
        isRead={readers.length > 0}
        readers={readers}
        isNewest
      />
    </ChatProvider>,
  );
  return { client, users, store };
}

const delivery = () => screen.getByTestId("delivery").dataset["delivery"];

beforeEach(() => {
  useLanguage.getState().choose("en");
});

describe("MessageRow", () => {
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

  it("offers to retry or discard a rejected message", () => {
    const rejection = { code: "rate_limited", message: "too fast" };
    const { client } = show([], [entry({ clientId: "x", state: "refused", refusal: rejection })]);
    expect(delivery()).toBe("refused");
    expect(screen.getByText("You are sending too fast. Wait a moment.")).toBeInTheDocument();
    fireEvent.click(screen.getByRole("button", { name: "Resend" }));
    expect(client.retry).toHaveBeenCalledExactlyOnceWith("x");
    fireEvent.click(screen.getByRole("button", { name: "Discard" }));
    expect(client.discard).toHaveBeenCalledExactlyOnceWith("x");
  });

  it("fetches the name of an unknown author", () => {
    const { users } = show([message(1)]);
    expect(users.request).toHaveBeenCalledWith(OTHER);
    expect(screen.queryByTestId("delivery")).toBeNull();
  });
});
