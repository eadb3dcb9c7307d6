import type { Command } from "@kodama/chat/commands";
import type { Translate } from "@kodama/ui/i18n";
import { fold, matchesWithTypo, matchRank, UNSPACED } from "@kodama/ui/text";

/** How well a command matches, best first. */
export const MATCH = { exact: 0, prefix: 1, words: 2, typo: 3 } as const;

export interface CommandMatch {
  readonly command: Command;
  readonly rank: number;
}

/**
 * Returns the commands that match a query in one of the languages, best first. Matches with a typo
 * are returned only if there are no others. A leading slash is ignored.
 */
export function matchCommands(
  commands: readonly Command[],
  query: string,
  languages: readonly Translate[],
): readonly CommandMatch[] {
  const sought = fold(query).replace(/^\/ ?/, "");
  const matches = commands.flatMap((command) => {
    const rank = sought === "" ? MATCH.words : rankOf(command, sought, languages);
    return rank === undefined ? [] : { command, rank };
  });
  const correct = matches.filter(({ rank }) => rank < MATCH.typo);
  return (correct.length > 0 ? correct : matches).sort((a, b) => a.rank - b.rank);
}

function rankOf(
  { title, location, keywords = [], slash }: Command,
  sought: string,
  languages: readonly Translate[],
): number | undefined {
  const names = [...languages.map(title), ...keywords, ...(slash?.names ?? [])].map(fold);
  if (names.some((name) => name.startsWith(sought))) {
    return names.includes(sought) ? MATCH.exact : MATCH.prefix;
  }
  const texts = [...names, ...(location ? languages.map(location) : [])];
  const missing = sought.split(" ").filter((word) => !texts.some((text) => hasWord(text, word)));
  if (missing.length === 0) {
    return MATCH.words;
  }
  const attempts = [sought, ...(missing.length === 1 ? missing : [])];
  const hasTypo = attempts.some((attempt) => texts.some((text) => matchesWithTypo(text, attempt)));
  return hasTypo ? MATCH.typo : undefined;
}

/** Whether a word of the text starts with `word`. In a script without spaces, any position counts. */
function hasWord(text: string, word: string): boolean {
  return UNSPACED.test(word)
    ? matchRank(text, word) !== undefined
    : new RegExp(`(?<![\\p{L}\\p{N}])${word.replace(/[$()*+./?[\\\]^{|}]/g, "\\$&")}`, "u").test(
        fold(text),
      );
}
