import { act, render, screen } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { useDates } from "./dates";
import { useLanguage } from "./i18n";
import { useToday } from "./today";

const EVENING = new Date(2026, 4, 12, 23, 59, 30);
let drawn = 0;

function Day() {
  drawn++;
  return <p>{useDates().day(EVENING, useToday())}</p>;
}

beforeEach(() => {
  useLanguage.setState({ language: "en" });
  vi.useFakeTimers({ now: EVENING });
  drawn = 0;
  render(<Day />);
});

afterEach(() => {
  vi.useRealTimers();
});

it("relabels today as yesterday after midnight", () => {
  act(() => vi.advanceTimersByTime(29_000));
  expect(screen.getByText("Today")).toBeInTheDocument();
  expect(drawn).toBe(1);
  act(() => vi.advanceTimersByTime(2_000));
  expect(screen.getByText("Yesterday")).toBeInTheDocument();
  act(() => vi.advanceTimersByTime(86_400_000));
  expect(screen.getByText("Tuesday 12 May")).toBeInTheDocument();
});

it("updates after the machine slept past midnight", () => {
  vi.setSystemTime(new Date(2026, 4, 13, 8));
  expect(screen.getByText("Today")).toBeInTheDocument();
  act(() => document.dispatchEvent(new Event("visibilitychange")));
  expect(screen.getByText("Yesterday")).toBeInTheDocument();
});
