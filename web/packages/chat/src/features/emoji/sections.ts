import type { Translate } from "@kodama/ui/i18n";
import {
  Apple,
  Clock,
  Flag,
  Hand,
  Heart,
  Lightbulb,
  type LucideIcon,
  PawPrint,
  Plane,
  Smile,
  Sticker,
  Trophy,
} from "lucide-react";
import type { Emoji } from "./emoji";

export interface Section {
  readonly title: string;
  readonly Icon: LucideIcon;
  readonly emoji: readonly Emoji[];
}

const GROUPS = [
  [undefined, "own", Sticker],
  [0, "faces", Smile],
  [1, "people", Hand],
  [3, "nature", PawPrint],
  [4, "food", Apple],
  [5, "travel", Plane],
  [6, "activities", Trophy],
  [7, "objects", Lightbulb],
  [8, "symbols", Heart],
  [9, "flags", Flag],
] as const;

/** Returns the picker's categories that are not empty, with the recent emoji first. */
export function sectionsOf(
  all: readonly Emoji[],
  recent: readonly string[],
  t: Translate,
): readonly Section[] {
  return [
    {
      title: t("composer.emoji.recent"),
      Icon: Clock,
      emoji: recent.flatMap((glyph) => all.find((emoji) => emoji.glyph === glyph) ?? []),
    },
    ...GROUPS.map(([group, name, Icon]) => ({
      title: t(`composer.emoji.${name}`),
      Icon,
      emoji: all.filter((emoji) => emoji.group === group),
    })),
  ].filter(({ emoji }) => emoji.length > 0);
}
