import type { Language } from "@kodama/ui/i18n";

/** The units of the server's settings, each with its name in `Intl.NumberFormat`. */
const UNITS = {
  ms: "millisecond",
  s: "second",
  min: "minute",
  h: "hour",
  d: "day",
  B: "byte",
  KiB: "kilobyte",
  MiB: "megabyte",
  GiB: "gigabyte",
} as const;

export type Unit = keyof typeof UNITS;

export interface Quantity {
  readonly amount: string;
  readonly unit: Unit;
}

/** Splits a value such as `365d` or `25MiB`. Returns undefined for any other text. */
export function parseQuantity(text: string): Quantity | undefined {
  const [, amount, suffix = ""] = /^(-?[\d.]+(?:e-?\d+)?)\s*([a-z]+)$/i.exec(text.trim()) ?? [];
  const name = suffix.toLowerCase().replace(/^m$/, "min");
  const unit = (Object.keys(UNITS) as Unit[]).find((known) => known.toLowerCase() === name);
  return amount && unit ? { amount, unit } : undefined;
}

function formatOf(unit: Unit, language: Language): Intl.NumberFormat {
  const unitDisplay = unit.endsWith("iB") ? "short" : "long";
  return new Intl.NumberFormat(language, { style: "unit", unit: UNITS[unit], unitDisplay });
}

export function formatQuantity({ amount, unit }: Quantity, language: Language): string {
  return formatOf(unit, language).format(Number(amount));
}

/** Returns the name of a unit in the plural form for an amount. */
export function unitName({ amount, unit }: Quantity, language: Language): string {
  return formatOf(unit, language)
    .formatToParts(Number(amount) || 5)
    .flatMap(({ type, value }) => (type === "unit" ? value : []))
    .join(" ");
}
