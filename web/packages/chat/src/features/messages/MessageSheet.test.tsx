import { render, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { click } from "../../../test/show";
import { member, message, room, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { ExtensionsContext } from "../../chat/extensions";
import { createChatStore } from "../../chat/store/store";
import MessageSheet from "./MessageSheet";

test("a long press offers only the actions that the application chose, and its own", () => {
  const onSelect = vi.fn();
  const chat = {
    store: createChatStore(member(SELF)),
    client: { userId: SELF },
    users: { request: vi.fn() },
    saved: new Set(),
    attempt: (call: () => unknown) => call(),
  };
  const messageActions = () => ["copy", "edit", "report", { label: "Escalate", onSelect }];
  render(
    <ChatProvider value={chat as unknown as Chat}>
      <ExtensionsContext.Provider value={{ messageActions }}>
        <MessageSheet
          room={room()}
          rootSeq={undefined}
          message={message(1)}
          emojiSlot={() => null}
          onClose={vi.fn()}
        />
      </ExtensionsContext.Provider>
    </ChatProvider>,
  );

  const labels = screen.getAllByRole("button").map(({ textContent }) => textContent);
  expect(labels.filter(Boolean)).toEqual(["Copy text", "Escalate", "Report message"]);
  click("Escalate");
  expect(onSelect).toHaveBeenCalledExactlyOnceWith(message(1));
});
