import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { hueOf, userColor } from "./userColor";

const IDS = Array.from({ length: 2_000 }, (_, i) => String(7_234_881_920_114_688n + BigInt(i)));
const HUES = [...new Set(IDS.map(hueOf))].sort((a, b) => a - b);
const STYLES = readFileSync(join(import.meta.dirname, "../theme.css"), "utf8");
const [LIGHT = "", DARK = ""] = STYLES.split(':root[data-theme="dark"]');

test("a user's color depends only on the ID", () => {
  expect(userColor("42").style).toEqual({ "--hue": hueOf("42") });
});

test("users are spread evenly over distinct hues", () => {
  const max = Math.max(...HUES.map((item) => IDS.filter((id) => hueOf(id) === item).length));
  const apart = HUES.map((item, i) => ((HUES[(i + 1) % HUES.length] ?? 0) - item + 360) % 360);

  expect(HUES.length).toBeGreaterThan(8);
  expect(max).toBeLessThan((1.3 * IDS.length) / HUES.length);
  expect(Math.min(...apart)).toBeGreaterThanOrEqual(20);
});

test.each([
  ["light", LIGHT],
  ["dark", DARK],
])("every hue has enough contrast in the %s theme", (_, theme) => {
  const white = 1;
  const paper = ofHex(value(theme, "--paper"));
  const ground = ofHex(value(theme, "--ground"));
  const ink = ofHex(value(theme, "--ink"));
  for (const degrees of HUES) {
    const [face, name, tint] = ["--face-lc", "--name-lc", "--tint-lc"].map((part) => {
      const [l = 0, c = 0] = value(theme, part).split(" ").map(Number);
      return ofOklch(l, c, degrees);
    }) as [number, number, number];

    expect(contrast(face, white)).toBeGreaterThanOrEqual(4.5);
    expect(contrast(name, paper)).toBeGreaterThanOrEqual(4.5);
    expect(contrast(name, ground)).toBeGreaterThanOrEqual(4.5);
    expect(contrast(name, tint)).toBeGreaterThanOrEqual(4.5);
    expect(contrast(ink, tint)).toBeGreaterThanOrEqual(7);
  }
});

function value(theme: string, name: string): string {
  return new RegExp(`${name}: ([^;]+);`).exec(theme)?.[1] ?? "";
}

function contrast(a: number, b: number): number {
  return (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
}

/** Relative luminance, as WCAG 2.2 defines it. */
function luminance(linear: readonly number[]): number {
  const [r = 0, g = 0, b = 0] = linear.map((item) => Math.min(1, Math.max(0, item)));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function ofHex(hex: string): number {
  return luminance(
    [1, 3, 5].map((at) => {
      const part = Number.parseInt(hex.slice(at, at + 2), 16) / 255;
      return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
    }),
  );
}

/** Uses the conversion matrices of CSS Color 4. */
function ofOklch(lightness: number, chroma: number, degrees: number): number {
  const a = chroma * Math.cos((degrees * Math.PI) / 180);
  const b = chroma * Math.sin((degrees * Math.PI) / 180);
  const l = (lightness + 0.3963377774 * a + 0.2158037573 * b) ** 3;
  const m = (lightness - 0.1055613458 * a - 0.0638541728 * b) ** 3;
  const s = (lightness - 0.0894841775 * a - 1.291485548 * b) ** 3;
  return luminance([
    4.0767416621 * l - 3.3077115913 * m + 0.2309699292 * s,
    -1.2684380046 * l + 2.6097574011 * m - 0.3413193965 * s,
    -0.0041960863 * l - 0.7034186147 * m + 1.707614701 * s,
  ]);
}
