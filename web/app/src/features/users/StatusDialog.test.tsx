import { click, fill, member, SELF, showInChat } from "@kodama/chat/testing";
import { waitFor } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { StatusDialog } from "./StatusDialog";

test.each([{}, { until: "2099-05-04T10:30:00.000Z" }])("an edit keeps the end %o", async (end) => {
  const status = { emoji: "🌴", text: "Awy", ...end };
  const [updateMe, onClose] = [vi.fn(), vi.fn()];
  const chat = showInChat(
    <StatusDialog emojiSlot={() => null} onClose={onClose} />,
    {},
    { self: { ...member(SELF), status } },
  );
  Object.assign(chat, { changeProfile: (change: (api: object) => void) => change({ updateMe }) });

  fill("What’s your status?", "Away");
  click("Save");

  await waitFor(() => expect(onClose).toHaveBeenCalled());
  expect(updateMe).toHaveBeenCalledWith({ status: { ...status, text: "Away" } });
});
