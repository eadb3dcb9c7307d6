import { act, fireEvent, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { fill, showInChat } from "../../../test/show";
import { room } from "../../../test/values";
import { Composer } from "./Composer";

afterEach(() => vi.useRealTimers());

test("slow mode counts down and keeps the draft until the user can send", () => {
  vi.useFakeTimers();
  const { client } = showInChat(
    <Composer room={room({ slowModeS: 90 })} />,
    {},
    { lastSentAt: new Map([["r1", Date.now()]]) },
  );
  const box = screen.getByRole("textbox");
  fill("Message to #general", "too soon");
  fireEvent.submit(box);
  expect(client.send).not.toHaveBeenCalled();
  expect(screen.getByRole("alert")).toHaveTextContent("Slow mode is on.");
  act(() => vi.advanceTimersByTime(1_000));
  expect(screen.getByRole("timer")).toHaveTextContent("in 1:29");

  act(() => vi.advanceTimersByTime(89_000));
  expect(screen.queryByRole("alert")).toBeNull();
  fireEvent.submit(box);
  expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", "too soon");
});

test("a room admin has no countdown", () => {
  showInChat(
    <Composer room={room({ slowModeS: 90, role: "admin" })} />,
    {},
    { lastSentAt: new Map([["r1", Date.now()]]) },
  );
  expect(screen.queryByRole("timer")).toBeNull();
});
