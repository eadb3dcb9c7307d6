import { fireEvent, render, screen } from "@testing-library/react";
import { createRef } from "react";
import { expect, test, vi } from "vitest";
import { Floating } from "./Floating";

test("follows a scrolling control until it leaves the view", () => {
  const control = createRef<HTMLButtonElement>();
  const onLeave = vi.fn();
  render(
    <div role="log">
      <button type="button" ref={control} />
      <Floating role="menu" control={control} onLeave={onLeave} />
    </div>,
  );
  const list = screen.getByRole("log");
  list.getBoundingClientRect = () => new DOMRect(0, 100, 300, 400);
  const scrollControlTo = (top: number) => {
    screen.getByRole("button").getBoundingClientRect = () => new DOMRect(0, top, 30, 30);
    fireEvent.scroll(list);
  };

  scrollControlTo(200);
  expect(screen.getByRole("menu")).toHaveStyle({ top: "236px" });
  expect(onLeave).not.toHaveBeenCalled();

  scrollControlTo(60);
  expect(onLeave).toHaveBeenCalledOnce();
});
