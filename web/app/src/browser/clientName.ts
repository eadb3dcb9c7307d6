const BROWSERS: readonly (readonly [RegExp, string])[] = [
  [/Edg/, "Edge"],
  [/OPR/, "Opera"],
  [/Firefox|FxiOS/, "Firefox"],
  [/Chrome|CriOS/, "Chrome"],
  [/Safari/, "Safari"],
];

const SYSTEMS: readonly (readonly [RegExp, string])[] = [
  [/Android/, "Android"],
  [/iPhone|iPad/, "iOS"],
  [/Mac OS X/, "macOS"],
  [/Windows/, "Windows"],
  [/CrOS/, "ChromeOS"],
  [/Linux/, "Linux"],
];

/**
 * Returns a readable client name for a `User-Agent`, such as `Firefox, Linux`, or an empty string
 * if unknown.
 */
export function clientName(userAgent: string): string {
  const name = (known: typeof BROWSERS) => known.find(([form]) => form.test(userAgent))?.[1];
  const browser = name(BROWSERS) ?? userAgent.split(/[/ ]/, 1)[0];
  return [browser, name(SYSTEMS)].filter((part) => part !== undefined && part !== "").join(", ");
}
