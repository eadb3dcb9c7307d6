import type { EditableSettings, ServerSettings } from "@kodama/client";
import type { Language } from "../../../i18n/i18n";

const UNITS = [
  ["day", 86_400],
  ["hour", 3_600],
  ["minute", 60],
  ["second", 1],
] as const;

/**
 * Whether a setting is fixed by the server's configuration or environment. `fixed` contains the
 * snake_case wire names.
 */
export function isFixed({ fixed = [] }: ServerSettings, name: keyof EditableSettings): boolean {
  return fixed.includes(name.replace(/[A-Z]/g, (char) => `_${char.toLowerCase()}`));
}

/** Returns the presets plus the current value, sorted. */
export function withValue(presets: readonly number[], value: number): readonly number[] {
  return [...new Set([...presets, value])].sort((a, b) => a - b);
}

/** Formats a duration in the largest unit that divides it evenly. */
export function duration(seconds: number, language: Language): string {
  const [unit, length] = UNITS.find(([, length]) => seconds % length === 0) ?? ["second", 1];
  const format = new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: "long" });
  return format.format(seconds / length);
}
