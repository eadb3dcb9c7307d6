/** Longer lines are extrapolated from this many characters. */
const MAX_MEASURED_LENGTH = 200;
/** The fallback character width if no canvas is available. CJK characters count twice. */
const FALLBACK_CHAR_WIDTH = 7.5;

type TextContext = Pick<CanvasRenderingContext2D, "measureText">;

let textContext: TextContext | null | undefined;

/** Returns the width of a line of message text in pixels, without rendering it. */
export function textWidth(line: string): number {
  textContext ??= createTextContext();
  const measured = line.slice(0, MAX_MEASURED_LENGTH);
  const width =
    textContext?.measureText(measured).width ?? halfWidthsOf(measured) * FALLBACK_CHAR_WIDTH;
  return line.length > MAX_MEASURED_LENGTH ? (width * line.length) / MAX_MEASURED_LENGTH : width;
}

/** Returns a canvas context with the message font. */
function createTextContext(): TextContext | null {
  const context = globalThis.OffscreenCanvas && new OffscreenCanvas(1, 1).getContext("2d");
  if (!context) {
    return null;
  }
  const { fontFamily } = getComputedStyle(document.body);
  context.font = `15px ${fontFamily}`;
  return context;
}

function halfWidthsOf(line: string): number {
  let width = line.length;
  for (let i = 0; i < line.length; i++) {
    // Hangul, kana, CJK ideographs and full-width forms are at or above this code point.
    width += line.charCodeAt(i) >= 0x1100 ? 1 : 0;
  }
  return width;
}
