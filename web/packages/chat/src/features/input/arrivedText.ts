import { merge } from "../drafts/merge";

/**
 * A text that arrived during a composition, such as another device's draft. A field shows it only
 * afterwards, because an input method inserts its unconfirmed text again if the field's content changes.
 */
export interface ArrivedText {
  readonly remote: string;
  /** The field's own text at that time. */
  readonly base: string;
}

/** Returns the arrived text, if any, with the changes that the user has made in the field since. */
export function withArrived(arrived: ArrivedText | undefined, local: string): string {
  if (!arrived) {
    return local;
  }
  const { base, remote } = arrived;
  const at = base === "" ? -1 : remote.lastIndexOf(base);
  return at >= 0
    ? remote.slice(0, at) + local + remote.slice(at + base.length)
    : merge({ content: base }, { content: local }, { content: remote }).content;
}
