/** The share of the hidden text that one step reveals, and its minimum in UTF-16 code units. */
const STEP = { share: 0.3, minimum: 4 };

/** Returns a longer prefix of a text, without splitting a surrogate pair. */
export function revealMore(text: string, shown: number): string {
  const end = shown + Math.max(STEP.minimum, Math.ceil((text.length - shown) * STEP.share));
  return text.slice(0, /[\udc00-\udfff]/.test(text.charAt(end)) ? end + 1 : end);
}

/**
 * Closes a code block that is still being written, so that it is rendered as code. Its language is
 * dropped, because highlighting is asynchronous and would flicker with each piece.
 */
export function closeCodeBlock(text: string): string {
  let open: { readonly fence: string; readonly from: number; readonly to: number } | undefined;
  for (const { 0: line, 1: fence = "", 2: info = "", index } of text.matchAll(
    /^( *`{3,})([^`\n]*)$/gm,
  )) {
    if (!open) {
      open = { fence, from: index, to: index + line.length };
    } else if (info.trim() === "" && fence.includes(open.fence.trim())) {
      open = undefined;
    }
  }
  if (!open) {
    return text;
  }
  // The closing fence may be incomplete.
  const code = text.slice(open.to).replace(/\n *`{0,2}$/, "");
  return `${text.slice(0, open.from)}${open.fence}${code}\n${open.fence}`;
}
