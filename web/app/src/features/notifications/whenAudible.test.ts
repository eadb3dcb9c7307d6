import { createChatStore } from "@kodama/chat";
import { member, message, OTHER, room, SELF } from "@kodama/chat/testing";
import type { Message, NotificationSettings } from "@kodama/client";
import { expect, test, vi } from "vitest";
import { whenAudible } from "./soundRules";

function receive(change: Partial<Message>, blocked: readonly string[] = [], keywords?: string[]) {
  const store = createChatStore(member(SELF));
  store.setState({
    blocked: new Set(blocked),
    notificationSettings: { level: "mentions", keywords } as NotificationSettings,
  });
  const play = vi.fn();
  whenAudible(message(2, change), store, play);
  const listMention = (seq: number) =>
    store.setState({ rooms: new Map([["r1", room({ mentions: [{ seq, userId: OTHER }] })]]) });
  return { play, listMention };
}

test("a group mention sounds once, after the server has listed it", () => {
  const { play, listMention } = receive({ groupMentions: [{ from: 0, to: 5, groupId: "7" }] });
  listMention(1);
  expect(play).not.toHaveBeenCalled();
  listMention(2);
  listMention(2);
  expect(play).toHaveBeenCalledOnce();
});

test("a keyword sounds after the server has listed it", () => {
  const { play, listMention } = receive({}, [], ["deploy"]);
  expect(play).not.toHaveBeenCalled();
  listMention(2);
  expect(play).toHaveBeenCalledOnce();
});

test("a blocked user's mention is silent", () => {
  const mentions = [{ from: 0, to: 5, userId: SELF }];
  expect(receive({ mentions }).play).toHaveBeenCalledOnce();
  expect(receive({ mentions }, [OTHER]).play).not.toHaveBeenCalled();
});
