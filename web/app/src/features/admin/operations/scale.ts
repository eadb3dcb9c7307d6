/** Rounds up to 1, 2 or 5 times a power of ten, for round axis ticks. */
export function niceCeiling(value: number): number {
  if (!(value > 0)) {
    return 1;
  }
  const power = 10 ** Math.floor(Math.log10(value));
  for (const factor of [1, 2, 5]) {
    if (value <= factor * power) {
      return factor * power;
    }
  }
  return 10 * power;
}

/** Abbreviates a number with a k, M or G suffix. */
export function formatNumber(value: number): string {
  const size = Math.abs(value);
  if (size >= 1e9) {
    return `${trim(value / 1e9)}G`;
  }
  if (size >= 1e6) {
    return `${trim(value / 1e6)}M`;
  }
  if (size >= 1e4) {
    return `${trim(value / 1e3)}k`;
  }
  return trim(value);
}

export function formatMilliseconds(value: number): string {
  return value >= 1000 ? `${trim(value / 1000)} s` : `${trim(value)} ms`;
}

export function formatBytes(value: number): string {
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  let unit = 0;
  let rest = value;
  while (rest >= 1024 && unit < units.length - 1) {
    rest /= 1024;
    unit++;
  }
  return `${trim(rest)} ${units[unit]}`;
}

/** Rounds a fractional number to at most three digits. */
function trim(value: number): string {
  const size = Math.abs(value);
  const digits = size >= 100 || Number.isInteger(value) ? 0 : size >= 10 ? 1 : 2;
  return value.toLocaleString(document.documentElement.lang || "en", {
    maximumFractionDigits: digits,
    useGrouping: false,
  });
}
