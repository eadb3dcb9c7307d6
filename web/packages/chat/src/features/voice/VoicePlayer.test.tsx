import { useLanguage } from "@kodama/ui/i18n";
import { fireEvent, render, screen } from "@testing-library/react";
import { beforeEach, expect, test, vi } from "vitest";
import { click } from "../../../test/show";
import { VoicePlayer } from "./VoicePlayer";

const audio = () => document.querySelector("audio") as HTMLAudioElement;

beforeEach(() => {
  useLanguage.setState({ language: "en" });
  // jsdom does not play media.
  for (const method of ["play", "pause"] as const) {
    vi.spyOn(HTMLMediaElement.prototype, method).mockImplementation(async function (this: Element) {
      Object.defineProperty(this, "paused", { value: method === "pause", configurable: true });
      fireEvent(this, new Event(method));
    });
  }
});

test("shows the duration, and seeks within it by slider and by arrow keys", () => {
  render(<VoicePlayer src="/a" durationMs={65_200} />);
  expect(screen.getByRole("group", { name: "Voice message" })).toHaveTextContent("1:05");
  const slider = screen.getByRole("slider", { name: "Playback position" });

  fireEvent.change(slider, { target: { value: 3 } });
  fireEvent.keyDown(slider, { key: "ArrowRight" });
  expect(audio().currentTime).toBe(8);
  expect(slider).toHaveAttribute("aria-valuetext", "0:08 / 1:05");

  fireEvent.keyDown(slider, { key: "ArrowLeft" });
  fireEvent.keyDown(slider, { key: "ArrowLeft" });
  expect(audio().currentTime).toBe(0);
});

test("cycles through the playback speeds", async () => {
  render(<VoicePlayer src="/a" durationMs={1000} />);
  const speeds = [];
  for (const shown of ["1×", "1.5×", "2×"]) {
    fireEvent.click(await screen.findByRole("button", { name: `Playback speed: ${shown}` }));
    speeds.push(audio().playbackRate);
  }
  expect(speeds).toEqual([1.5, 2, 1]);
});

test("pauses when another player starts", () => {
  render(<VoicePlayer src="/a" durationMs={1000} />);
  click("Play");
  render(<VoicePlayer src="/b" durationMs={1000} />);
  click("Play");
  expect([...document.querySelectorAll("audio")].map(({ paused }) => paused)).toEqual([
    true,
    false,
  ]);
  expect(screen.getAllByRole("button", { name: "Pause" })).toHaveLength(1);
});
