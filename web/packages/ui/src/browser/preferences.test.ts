import { beforeEach, expect, test, vi } from "vitest";

beforeEach(() => {
  localStorage.clear();
  vi.resetModules();
});

async function opened() {
  return await import("./preferences");
}

test("Enter sends by default and the preference persists", async () => {
  const first = await opened();
  expect(first.usePreferences.getState().enterSends).toBe(true);

  first.setPreferences({ enterSends: false });
  vi.resetModules();

  expect((await opened()).usePreferences.getState()).toEqual({ enterSends: false, sound: "block" });
});

test("applies preferences changed in another tab", async () => {
  const { usePreferences, syncPreferences } = await opened();
  syncPreferences();

  dispatchEvent(
    new StorageEvent("storage", { key: "kodama.preferences", newValue: '{"sound":"none"}' }),
  );

  expect(usePreferences.getState()).toEqual({ enterSends: true, sound: "none" });
});

test.each(["", "null", "[", '{"enterSends":"yes","sound":7}'])(
  "%j is as by default",
  async (stored) => {
    localStorage.setItem("kodama.preferences", stored);

    expect((await opened()).usePreferences.getState()).toEqual({
      enterSends: true,
      sound: "block",
    });
  },
);
