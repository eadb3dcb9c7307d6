import { ProblemError, type Transcript as Result } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { act, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import Transcript from "./Transcript";

const DONE: Result = { status: "done", text: "See you at noon", host: "old.example" };

async function show({ hasModel = true, isAllowed = true, hasTranscript = false } = {}) {
  const model = hasModel ? { speech: { host: "whisper.example" } } : {};
  const api = {
    baseUrl: "",
    files: { links: async () => [{ fileId: "1", url: "/f", hasTranscript }] },
    getModel: async () => model,
    getRoomModel: async () => ({ allowed: isAllowed }),
    getTranscript: vi.fn(async () => DONE),
    transcribeFile: vi.fn(async () => DONE),
  };
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  store.setState({ model });
  render(
    <ChatProvider value={{ client: { api }, store } as unknown as Chat}>
      <Transcript fileId="1" roomId="r1" />
    </ChatProvider>,
  );
  await advance();
  return api;
}

const advance = (ms = 10) => act(() => vi.advanceTimersByTimeAsync(ms));
const shownText = () => document.body.textContent.replaceAll(/\p{Cf}/gu, "");
const problem = (status: number, reason?: string) =>
  Object.assign(Object.create(ProblemError.prototype), { status, reason });

async function click(name: string) {
  fireEvent.click(screen.getByRole("button", { name }));
  await advance();
}

beforeEach(() => {
  useLanguage.setState({ language: "en" });
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test.each([{ hasModel: false }, { isAllowed: false }])("has no button with %o", async (state) => {
  await show(state);

  expect(screen.queryByRole("button")).toBeNull();
});

test("shows a stored transcript and its host without a model", async () => {
  const api = await show({ hasModel: false, hasTranscript: true });
  await click("Transcript");

  expect(shownText()).toContain("See you at noonMade by a model, at old.example");
  expect(api.transcribeFile).not.toHaveBeenCalled();
});

test("calls the model only on request, and repeats a pending request", async () => {
  const api = await show();
  expect(api.transcribeFile).not.toHaveBeenCalled();
  api.transcribeFile.mockResolvedValueOnce({ status: "pending" });

  await click("Transcript");
  expect(shownText()).toContain("Transcribing at whisper.example…");
  await advance(1_000);
  expect(screen.getByText("See you at noon")).toBeVisible();
});

test("stops repeating the request when it is closed", async () => {
  const api = await show();
  api.transcribeFile.mockResolvedValue({ status: "pending" });

  await click("Transcript");
  await click("Transcript");
  await advance(60_000);
  expect(api.transcribeFile).toHaveBeenCalledOnce();
});

test.each([
  ["**a** <b>b</b> https://example.com", "**a** <b>b</b> https://example.com"],
  ["", "No speech was found."],
])("shows %j as plain text", async (text, shown) => {
  const api = await show();
  api.transcribeFile.mockResolvedValue({ ...DONE, text });
  await click("Transcript");

  expect(screen.getByText(shown).children).toHaveLength(0);
});

test("explains a failure and tries again", async () => {
  const api = await show();
  api.transcribeFile.mockRejectedValueOnce(problem(503, "model_timeout"));
  await click("Transcript");
  expect(screen.getByRole("alert")).toHaveTextContent("The model did not respond in time.");

  await click("Try again");
  expect(screen.getByText("See you at noon")).toBeVisible();
});

test("names the size limit, and offers no retry", async () => {
  const api = await show();
  api.transcribeFile.mockRejectedValue(problem(413));
  await click("Transcript");

  expect(screen.getByRole("alert")).toHaveTextContent("The limit is 25 MB.");
  expect(screen.queryByRole("button", { name: "Try again" })).toBeNull();
});
