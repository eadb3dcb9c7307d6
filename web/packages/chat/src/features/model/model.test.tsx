import { NetworkError, ProblemError } from "@kodama/client";
import { translator } from "@kodama/ui/i18n";
import { screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { showInChat } from "../../../test/show";
import type { Chat } from "../../chat/chat";
import { modelErrorText } from "./modelErrorText";
import { MAX_AGE_MS, refreshModel } from "./refreshModel";
import { useRoomModel } from "./useModel";

const model = { chat: { host: "llm.example" } };

function Host({ roomId }: { readonly roomId: string }) {
  return <p>{`${roomId}: ${useRoomModel(roomId).chat?.host ?? "none"}`}</p>;
}

const fakeApi = () => ({
  getModel: vi.fn(async () => model),
  getRoomModel: vi.fn(async (roomId: string) => ({ allowed: roomId === "open" })),
});

test("a server without a model causes no request", () => {
  const api = fakeApi();
  showInChat(<Host roomId="open" />, api);
  expect(screen.getByText("open: none")).toBeVisible();
  expect([...api.getModel.mock.calls, ...api.getRoomModel.mock.calls]).toEqual([]);
});

test("each room's switch is requested once, and hides the model if it is off", async () => {
  const api = fakeApi();
  showInChat(
    <>
      <Host roomId="closed" />
      <Host roomId="open" />
      <Host roomId="open" />
    </>,
    api,
    { model },
  );
  expect(await screen.findAllByText("open: llm.example")).toHaveLength(2);
  expect(screen.getByText("closed: none")).toBeVisible();
  expect(api.getRoomModel.mock.calls).toEqual([["closed"], ["open"]]);
});

test("a failed request is repeated, and a changed host is noticed after a minute", async () => {
  const now = vi.spyOn(Date, "now").mockReturnValue(0);
  const api = fakeApi();
  const chat = showInChat(null, api, { model }) as unknown as Chat;
  api.getRoomModel.mockRejectedValueOnce(new NetworkError("down"));
  await refreshModel(chat, "open");
  api.getModel.mockResolvedValue({ chat: { host: "other.example" } });
  await refreshModel(chat, "open");
  expect(chat.store.getState()).toMatchObject({ model, modelRooms: new Map([["open", true]]) });
  now.mockReturnValue(MAX_AGE_MS);
  await refreshModel(chat, "open");
  expect(chat.store.getState().model.chat?.host).toBe("other.example");
});

test.each([
  [{ error: "no answer", reason: "model_timeout" }, /did not respond in time/],
  [
    new ProblemError(
      429,
      "rate_limited",
      "",
      1,
      undefined,
      undefined,
      undefined,
      "model_daily_limit",
    ),
    /daily limit/,
  ],
  [new NetworkError("down"), /Check your connection/],
])("describes %o", (error, text) => {
  expect(modelErrorText(error, translator("en"))).toMatch(text);
});
