import { expect, test } from "vitest";
import { createChatStore } from "../../../chat/store/store";
import { putCommandResponse } from "./commandResponses";

test("replaces and removes ephemeral messages by ID, and keeps the newest 50", () => {
  const store = createChatStore({ userId: "1", username: "ann", displayName: "Ann" });
  const put = (ephemeralId: string, text: string) => {
    putCommandResponse(store, "5", { ephemeralId, text, userId: "2", timestamp: "" });
    return store
      .getState()
      .commandResponses.get("5")
      ?.map((response) => response.text);
  };
  put("a", "first");
  put("b", "second");
  expect(put("a", "changed")).toEqual(["changed", "second"]);
  expect(put("a", "")).toEqual(["second"]);
  expect(put("unknown", "")).toEqual(["second"]);

  const texts = Array.from({ length: 50 }, (_, index) => `text ${index}`);
  expect(texts.map((text) => put(text, text)).at(-1)).toEqual(texts);
});
