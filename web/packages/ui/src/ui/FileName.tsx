import { cx } from "./classes";

/** The width of the suffix that a truncated name keeps, in half-width characters. */
const TAIL_WIDTH = 11;
const WIDE =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\u{1f300}-\u{1faff}]/u;
const RIGHT_TO_LEFT =
  /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
const graphemes = new Intl.Segmenter();

/**
 * Splits a name into a part that may be truncated and a suffix, which shows the version and file
 * type.
 */
export function splitFileName(name: string): readonly [string, string] {
  if (RIGHT_TO_LEFT.test(name)) {
    // A split inside a right-to-left word would swap its halves.
    const from = name.search(/(\.[^.]{1,10})?$/u);
    return [name.slice(0, from), name.slice(from)];
  }
  const all = [...graphemes.segment(name)];
  let width = 0;
  for (const { index, segment } of all.reverse()) {
    width += WIDE.test(segment) ? 2 : 1;
    if (width > TAIL_WIDTH) {
      const from = index + segment.length;
      return [name.slice(0, from), name.slice(from)];
    }
  }
  return [name, ""];
}

/** Removes the bidi controls with which a name could disguise its extension. */
export function plainName(name: string): string {
  return name.replace(/\p{Bidi_Control}/gu, "");
}

/**
 * A file name that is truncated in the middle if it does not fit. The extension is always on the
 * right.
 */
export function FileName({
  name,
  className,
}: {
  readonly name: string;
  readonly className?: string;
}) {
  const [start, end] = splitFileName(plainName(name));
  return (
    <bdi
      dir="ltr"
      translate="no"
      title={start + end}
      className={cx("flex min-w-0 whitespace-pre", className)}
    >
      <span dir="auto" className="truncate">
        {start}
      </span>
      {end && <span className="shrink-0">{end}</span>}
    </bdi>
  );
}
