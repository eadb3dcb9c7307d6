import type { EditableSettings, ServerSettings } from "@kodama/client";
import type { Language } from "../../../i18n/i18n";

const UNITS = [
  ["day", 86_400],
  ["hour", 3_600],
  ["minute", 60],
  ["second", 1],
] as const;

/** Whether the server's files or environment decide; `fixed` has the names as the wire spells them. */
export function isFixed({ fixed = [] }: ServerSettings, name: keyof EditableSettings): boolean {
  return fixed.includes(name.replace(/[A-Z]/g, (char) => `_${char.toLowerCase()}`));
}

/** The usual values, and the present one in its place among them. */
export function withValue(presets: readonly number[], value: number): readonly number[] {
  return [...new Set([...presets, value])].sort((a, b) => a - b);
}

/** In the largest unit that leaves no rest. */
export function duration(seconds: number, language: Language): string {
  const [unit, length] = UNITS.find(([, length]) => seconds % length === 0) ?? ["second", 1];
  const format = new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: "long" });
  return format.format(seconds / length);
}
