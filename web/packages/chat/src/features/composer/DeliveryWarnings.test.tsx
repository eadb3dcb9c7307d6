import type { Room } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { act, render, screen } from "@testing-library/react";
import { beforeEach, expect, test } from "vitest";
import { member, message, room, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import { UserCache } from "../../chat/store/users";
import DeliveryWarnings from "./DeliveryWarnings";
import "./missedMentions"; // Loads the lazy module before a test waits for it.

const KEN = member("ken");
const MEI = member("mei");

function show(shown: Room, members = [member(SELF), KEN]) {
  const store = createChatStore(member(SELF));
  const byId = new Map(members.map((member) => [member.userId, member]));
  store.setState({ members: new Map([["r1", { status: "ready", byId, complete: true }]]) });
  const listeners = new Map<string, (value: unknown) => void>();
  const empty = { get: () => [], subscribe: () => undefined };
  const client = {
    userId: SELF,
    outbox: empty,
    changes: { pending: empty },
    on: (event: string, listener: (value: unknown) => void) => listeners.set(event, listener),
  };
  const users = new UserCache({ users: async () => [MEI], findUsers: async () => [MEI] }, store);
  render(
    <ChatProvider value={{ store, client, users } as unknown as Chat}>
      <DeliveryWarnings room={shown} />
    </ChatProvider>,
  );
  const send = (content: string) => {
    const sent = message(1, { userId: SELF, content });
    listeners.get("outbox")?.(sent);
    act(() => listeners.get("message")?.(sent));
  };
  return { send };
}

beforeEach(() => useLanguage.setState({ language: "en" }));

const direct = (peer = KEN) => room({ roomType: "direct", name: null, peer });

test.each([
  [room({ role: "member" }), "Ask its owner or an admin to add them."],
  [direct(), "To include them, create a private channel."],
])("a sender who cannot add the mentioned user gets an explanation (%#)", async (shown, text) => {
  show(shown).send("@mei");
  expect(await screen.findByRole("note")).toHaveTextContent(text);
  expect(screen.queryByRole("button", { name: "Add to conversation" })).toBeNull();
});

test("a direct room with a removed user has a warning", () => {
  show(direct({ ...KEN, username: "", former: true }));
  expect(screen.getByRole("note")).toHaveTextContent("This user was removed.");
});

test("a group in which all others are deactivated has a warning", () => {
  show(room(), [member(SELF), { ...KEN, deactivated: true }]);
  expect(screen.getByRole("note")).toHaveTextContent("All other members are deactivated.");
});

test("a group with an active member has no warning", () => {
  show(room(), [member(SELF), { ...KEN, deactivated: true }, MEI]);
  expect(screen.queryByRole("note")).toBeNull();
});

test.each([
  [{}, 1],
  [{ deactivated: true }, 0],
] as const)("a guest with %j causes %i notices", (change, count) => {
  show(room(), [member(SELF), MEI, { ...KEN, guest: true, ...change }]);
  expect(screen.queryAllByText("This conversation includes guests.")).toHaveLength(count);
});
