import { safeHref } from "../../../markdown/links";
import { toggleEmphasis } from "../format/emphasis";
import type { Style } from "./styles";

/** Text in one style. */
export interface Run extends Style {
  readonly text: string;
}

/** From the outermost to the innermost. */
const FORMATS = ["strong", "emphasis", "strike", "href", "code"] as const;

/** Returns the Markdown of one line. Editors split text at random, so equal neighbors are merged. */
export function markdownOfRuns(runs: readonly Run[], depth = 0): string {
  const format = FORMATS[depth];
  if (!format) {
    return runs.map(({ text }) => text).join("");
  }
  const groups: { value: string | boolean; runs: Run[] }[] = [];
  for (const run of runs) {
    const value = run[format] ?? false;
    if (groups.at(-1)?.value !== value) {
      groups.push({ value, runs: [] });
    }
    groups.at(-1)?.runs.push(run);
  }
  const texts = groups.map((group) => markdownOfRuns(group.runs, depth + 1));
  return texts
    .map((text, index) => {
      const value = groups[index]?.value;
      if (!value) {
        return text;
      }
      if (format === "href" || format === "code") {
        return text.replace(/\S(.*\S)?/, (core) =>
          value === true ? code(core) : link(core, value),
        );
      }
      const before = texts[index - 1]?.slice(-1) ?? "";
      const after = texts[index + 1]?.slice(0, 1) ?? "";
      const whole = toggleEmphasis(
        { text: before + text + after, from: before.length, to: before.length + text.length },
        format,
      ).text;
      const marked = whole.slice(before.length, whole.length - after.length);
      // Emphasis inside a word needs added spaces. The text matters more.
      return marked.split(" ").length === text.split(" ").length ? marked : text;
    })
    .join("");
}

/** Returns backticks that are longer than all those in the code. */
export function fenceFor(text: string, minimum: number): string {
  return "`".repeat(
    Math.max(minimum, ...(text.match(/`+/g) ?? []).map(({ length }) => length + 1)),
  );
}

function code(text: string): string {
  const fence = fenceFor(text, 1);
  return [fence, text, fence].join(fence.length > 1 ? " " : "");
}

function link(label: string, href: string): string {
  if (safeHref(label) === href || `mailto:${label}` === href) {
    return label;
  }
  const balanced = label.replace(
    /\[[^[\]]*]|[[\]]/g,
    (part) => ({ "[": "(", "]": ")" })[part] ?? part,
  );
  return `[${balanced}](${href.replace(/[()| ]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`)})`;
}
