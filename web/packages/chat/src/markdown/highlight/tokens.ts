import dockerfile from "highlight.js/lib/languages/dockerfile";
import powershell from "highlight.js/lib/languages/powershell";
import { common, createLowlight } from "lowlight";

/** A run of code. The texts of a block's tokens add up to its text. */
export interface Token {
  readonly text: string;
  /** A CSS colour. */
  readonly color: string | undefined;
}

/** Each token becomes an element, so code with more tokens is not highlighted. */
const MAX_TOKENS = 3_000;

/** A lone `#` is more often a comment than the prompt of root. */
const PROMPT = /^[\w/~@[\]()-]*[$%] /m;

/** The highlight.js scopes of each colour in `styles.css`. */
const SCOPES = {
  "code-keyword": ["keyword", "doctag", "name", "selector-tag", "template-tag"],
  "code-name": [
    "title",
    "section",
    "attr",
    "attribute",
    "type",
    "built_in",
    "selector-class",
    "selector-id",
  ],
  "code-literal": ["number", "literal", "symbol", "bullet", "variable", "meta"],
  "moss-text": ["string", "regexp", "addition"],
  danger: ["deletion"],
  "ink-soft": ["comment", "quote"],
  ink: ["subst"],
};
const COLORS = new Map<unknown, string>(
  Object.entries(SCOPES).flatMap(([color, scopes]) =>
    scopes.map((scope) => [`hljs-${scope}`, `var(--${color})`] as const),
  ),
);

const lowlight = createLowlight({ ...common, dockerfile, powershell });
lowlight.registerAlias({ bash: ["shellscript", "shell-script", "ksh"], shell: ["shell-session"] });
type Node = ReturnType<typeof lowlight.highlight>["children"][number];

/** Returns no tokens if the language is unknown or the code has too many. */
export function tokensOf(language: string, text: string): readonly Token[] {
  // In highlight.js, these names mean a transcript, in which only lines with a prompt are code.
  const isScript = /^(shell|console)$/i.test(language) && !PROMPT.test(text);
  const tokens = lowlight.registered(language)
    ? flatten(lowlight.highlight(isScript ? "bash" : language, text).children)
    : [];
  return tokens.length > MAX_TOKENS ? [] : tokens;
}

function flatten(nodes: readonly Node[], color?: string): Token[] {
  return nodes.flatMap((node) => {
    if (node.type === "element") {
      const [scope] = [node.properties["className"]].flat();
      return flatten(node.children, COLORS.get(scope) ?? color);
    }
    return node.type === "text" ? [{ text: node.value, color }] : [];
  });
}
