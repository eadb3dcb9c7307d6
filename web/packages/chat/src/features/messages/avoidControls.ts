const CONTROLS = "[data-bot-controls] :is(button, input, select, textarea)";
const GAP = 4;

/** Moves a message's toolbar sideways to the nearest place where it covers no control of a bot. */
export function avoidControls(bar: HTMLElement): void {
  bar.style.translate = "";
  const list = bar.closest("[role=log]");
  if (!list) {
    return;
  }
  const { left, right, top, bottom } = bar.getBoundingClientRect();
  const bounds = list.getBoundingClientRect();
  const beside = [...list.querySelectorAll(CONTROLS)]
    .map((control) => control.getBoundingClientRect())
    .filter((box) => box.top < bottom && box.bottom > top);
  const shift = [0, ...beside.flatMap((box) => [box.left - GAP - right, box.right + GAP - left])]
    .sort((a, b) => Math.abs(a) - Math.abs(b))
    .find(
      (by) =>
        left + by >= bounds.left &&
        right + by <= bounds.right &&
        beside.every((box) => box.right <= left + by || box.left >= right + by),
    );
  if (shift) {
    bar.style.translate = `${shift}px`;
  }
}
