import { expect, it } from "vitest";
import { type Message, type PendingChange, withChanges } from "../../src/index.js";

const files = [{ fileId: "f1", name: "plan.txt", contentType: "text/plain", size: 4 }];
const message: Message = {
  ...{ roomId: "r1", seq: 1, messageId: "m1", userId: "ann", clientId: "c1" },
  ...{ timestamp: "2026-05-01T12:00:00.000Z", content: "Here it is", messageType: "text", files },
};

const edited = (before: Message, content: string) => {
  const deed = { kind: "edit", content, rev: 0 } as const;
  const change: PendingChange = {
    ...{ clientId: "c2", roomId: "r1", seq: 1, createdAtMs: 0, state: "queued", deed },
  };
  return withChanges(before, [change], "ann");
};

it("should show only the attachments after an edit removes the text", () => {
  const bare = edited(message, "");

  expect(bare).toMatchObject({ messageType: "file", content: "plan.txt", files });
  expect(edited(bare, "")).toBe(bare);
  expect(edited(bare, "Here")).toMatchObject({ messageType: "text", content: "Here" });
});
