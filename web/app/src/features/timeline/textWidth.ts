/** Longer lines are measured by their beginning. */
const MOST = 200;
/** Of a letter, where nothing can be measured; a Chinese sign takes two. */
const HALF_SQUARE = 7.5;

type Paper = Pick<CanvasRenderingContext2D, "measureText">;

let paper: Paper | null | undefined;

/** How wide a line of a message's text is, in pixels, while it is not on the page. */
export function textWidth(line: string): number {
  paper ??= lettersOfThePage();
  const measured = line.slice(0, MOST);
  const width = paper?.measureText(measured).width ?? halvesOf(measured) * HALF_SQUARE;
  return line.length > MOST ? (width * line.length) / MOST : width;
}

/** Something to write on in the letters that messages have. */
function lettersOfThePage(): Paper | null {
  const context = globalThis.OffscreenCanvas && new OffscreenCanvas(1, 1).getContext("2d");
  if (!context) {
    return null;
  }
  const { fontFamily } = getComputedStyle(document.body);
  context.font = `15px ${fontFamily}`;
  return context;
}

function halvesOf(line: string): number {
  let width = line.length;
  for (let i = 0; i < line.length; i++) {
    // From here on come Korean, kana, Chinese signs and full-width letters.
    width += line.charCodeAt(i) >= 0x1100 ? 1 : 0;
  }
  return width;
}
