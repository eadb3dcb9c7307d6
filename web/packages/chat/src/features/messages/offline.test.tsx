import { type PendingChange, withChanges } from "@kodama/client";
import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { message, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { MessageText } from "./MessageText";

function change(state: Partial<PendingChange>): PendingChange {
  return {
    ...{ clientId: "c", roomId: "r1", seq: 1, createdAtMs: 0, state: "queued" },
    ...{ deed: { kind: "delete" } },
    ...state,
  };
}

/** Renders a message with this pending change applied. */
function show(pending: PendingChange) {
  const discard = vi.fn();
  const all = [pending];
  const changes = { pending: { get: () => all, subscribe: () => () => undefined }, discard };
  const chat = { client: { changes } } as unknown as Chat;
  const shown = withChanges(message(1, { userId: SELF }), all, SELF);
  render(
    <ChatProvider value={chat}>
      <MessageText message={shown}>
        <p>{shown.content}</p>
      </MessageText>
    </ChatProvider>,
  );
  return discard;
}

test("a deletion can be undone until it is sent", async () => {
  const discard = show(change({}));
  expect(screen.getByText("Message deleted")).toBeVisible();
  await userEvent.click(screen.getByRole("button", { name: "Undo" }));
  expect(discard).toHaveBeenCalledWith("c");
});

test("a deletion that was sent cannot be undone", () => {
  show(change({ state: "sent" }));
  expect(screen.queryByRole("button")).toBeNull();
});
