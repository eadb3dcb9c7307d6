import { render, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { lazyLayer } from "./lazyLayer";

const module = { default: (_: { readonly onClose: () => void }) => <p>Open</p> };

test("loads a layer when it opens", async () => {
  const load = vi.fn(async () => module);
  const [Layer] = lazyLayer(load);
  expect(load).not.toHaveBeenCalled();

  render(<Layer onClose={vi.fn()} />);
  expect(await screen.findByText("Open")).toBeVisible();
});

test("renders a preloaded layer at once, also after a failed preload", async () => {
  const load = vi.fn(async () => module).mockRejectedValueOnce(new TypeError("offline"));
  const [Layer, preload] = lazyLayer(load);
  await preload();
  await preload();

  render(<Layer onClose={vi.fn()} />);
  expect(screen.getByText("Open")).toBeVisible();
});
