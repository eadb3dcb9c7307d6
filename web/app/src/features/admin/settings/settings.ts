import type { EditableSettings, ServerSettings } from "@kodama/client";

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
