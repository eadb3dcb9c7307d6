/** Longer lines are measured by their beginning. */
const MAX_MEASURED_LENGTH = 200;
/** Of a letter, where nothing can be measured; a Chinese sign takes two. */
const FALLBACK_CHAR_WIDTH = 7.5;

type TextContext = Pick<CanvasRenderingContext2D, "measureText">;

let textContext: TextContext | null | undefined;

/** How wide a line of a message's text is, in pixels, while it is not on the page. */
export function textWidth(line: string): number {
  textContext ??= createTextContext();
  const measured = line.slice(0, MAX_MEASURED_LENGTH);
  const width =
    textContext?.measureText(measured).width ?? halfWidthsOf(measured) * FALLBACK_CHAR_WIDTH;
  return line.length > MAX_MEASURED_LENGTH ? (width * line.length) / MAX_MEASURED_LENGTH : width;
}

/** Something to write on in the letters that messages have. */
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
    // From here on come Korean, kana, Chinese signs and full-width letters.
    width += line.charCodeAt(i) >= 0x1100 ? 1 : 0;
  }
  return width;
}
