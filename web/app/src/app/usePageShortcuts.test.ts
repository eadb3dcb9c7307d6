import { renderHook } from "@testing-library/react";
import { useLayoutEffect } from "react";
import { expect, test, vi } from "vitest";
import { usePageShortcuts } from "./usePageShortcuts";

test("handles a key that arrives before the passive effects of a new page", () => {
  const show = vi.fn();
  renderHook(() => {
    usePageShortcuts({ page: "home" }, show);
    useLayoutEffect(() => {
      dispatchEvent(new KeyboardEvent("keydown", { key: "/", code: "Slash", ctrlKey: true }));
    }, []);
  });
  expect(show).toHaveBeenCalledWith("shortcuts");
});
