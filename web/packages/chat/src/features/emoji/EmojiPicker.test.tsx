import { translator } from "@kodama/ui/i18n";
import { cleanup, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { showInChat } from "../../../test/show";
import EmojiPicker from "./EmojiPicker";
import { loadEmoji } from "./emoji";
import { SKIN_TONES, withSkinTone } from "./pickerStorage";
import { sectionsOf } from "./sections";

const all = await loadEmoji();

async function show() {
  const onChoose = vi.fn();
  showInChat(<EmojiPicker plain onChoose={onChoose} />);
  await screen.findByText("Smileys");
  screen.getByLabelText("Search emoji").focus();
  return onChoose;
}

test("every emoji has a category, and every skin tone gives one character", () => {
  expect(sectionsOf(all, [], translator("en")).flatMap(({ emoji }) => emoji)).toHaveLength(
    all.length,
  );
  const toned = all
    .filter(({ lightSkin }) => lightSkin)
    .map((emoji) => withSkinTone(emoji, SKIN_TONES[5]));
  expect(toned).toEqual(expect.arrayContaining(["👍🏿", "🤝🏿", "🧑🏿‍🤝‍🧑🏿", "👩🏿‍💻"]));
  expect([...new Intl.Segmenter().segment(toned.join(""))]).toHaveLength(toned.length);
});

test("the keyboard reaches emoji that were not rendered", async () => {
  const onChoose = await show();
  await userEvent.keyboard("{ArrowDown}{ArrowUp}");
  expect(screen.getByLabelText("Search emoji")).toHaveFocus();
  await userEvent.keyboard("{ArrowDown}{End}{ArrowLeft}{Enter}");
  expect(onChoose).toHaveBeenLastCalledWith(all.at(-2)?.glyph);

  await userEvent.click(screen.getByLabelText("Food and drink"));
  await userEvent.keyboard("{Tab}{ArrowLeft}{ArrowRight}{Enter}");
  expect(onChoose).toHaveBeenLastCalledWith("🍇");
  expect(document.querySelectorAll("*").length).toBeLessThan(400);
});

test("the skin tone and the last emoji are remembered", async () => {
  const onChoose = await show();
  await userEvent.selectOptions(screen.getByLabelText("Skin tone"), "✋🏽");
  await userEvent.type(screen.getByLabelText("Search emoji"), ":wave:{Enter}");
  expect(onChoose).toHaveBeenCalledExactlyOnceWith("👋🏽");

  cleanup();
  await show();
  await userEvent.keyboard("{ArrowDown}");
  expect(document.activeElement).toHaveTextContent("👋🏽");
});
