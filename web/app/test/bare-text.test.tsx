import { render } from "@testing-library/react";
import { parseAst } from "vite";
import { describe, expect, it } from "vitest";
import { SOURCES_AND_TESTS } from "./sources";

const name = "Ann";

function Bare() {
  return <>{name}</>;
}

describe("the bare text detector", () => {
  it.each([
    [
      "beside an element",
      <p key="1">
        {name} <b>writes</b>
      </p>,
    ],
    ["in two parts", <p key="2">{name} writes</p>],
    [
      "as all that a component gives",
      <p key="3">
        <Bare />
      </p>,
    ],
  ])("finds text %s", async (_, element) => {
    render(element);
    await Promise.resolve();
    expect(globalThis.bareText?.splice(0).join()).toContain('"Ann');
  });

  it("finds nothing when every text has its own element", async () => {
    render(
      <p>
        <span>{name}</span>
        <b>{`${name} writes`}</b>
      </p>,
    );
    await Promise.resolve();
    expect(globalThis.bareText).toEqual([]);
  });
});

// Tests do not render every screen, so the sources are checked statically too.

interface Syntax {
  readonly type: string;
  readonly start: number;
  readonly [part: string]: unknown;
}

/**
 * Identifiers with these names hold elements rather than text, as do slots filled by other
 * features.
 */
const ELEMENTS = /^(children|icon|aside|trailing|trigger|createPortal|\w+Slot)$/;

/** Whether a node may render text. Cases that would need type information count as text. */
function isText(part: Syntax): boolean {
  const at = (name: string) => part[name] as Syntax;
  switch (part.type) {
    case "JSXText":
      return !isLayout(part);
    case "JSXExpressionContainer":
      return isText(at("expression"));
    case "JSXElement":
    case "JSXFragment":
    case "JSXEmptyExpression":
      return false;
    case "LogicalExpression":
      return isText(at("right")) || (part["operator"] !== "&&" && isText(at("left")));
    case "ConditionalExpression":
      return isText(at("consequent")) || isText(at("alternate"));
    case "Literal":
      return part["value"] !== null;
    case "ChainExpression": // wraps `?.`
      return isText(at("expression"));
    case "CallExpression":
      return (
        (at("callee")["property"] as Syntax | undefined)?.["name"] !== "map" &&
        !ELEMENTS.test(String(at("callee")["name"]))
      );
    case "Identifier":
      return !ELEMENTS.test(String(part["name"]));
    default:
      return true;
  }
}

/** Whether a node is only line breaks and indentation, which JSX drops. */
function isLayout({ type, value }: Syntax): boolean {
  return type === "JSXText" && /^\s*\n\s*$/.test(String(value));
}

function bareTexts(node: unknown, found: Syntax[] = []): readonly Syntax[] {
  if (typeof node === "object" && node !== null) {
    const { type, children } = node as { type?: string; children?: readonly Syntax[] };
    if (type === "JSXElement" || type === "JSXFragment") {
      const parts = (children ?? []).filter((child) => !isLayout(child));
      if (parts.length > 1 || type === "JSXFragment") {
        found.push(...parts.filter(isText));
      }
    }
    for (const part of Object.values(node)) {
      bareTexts(part, found);
    }
  }
  return found;
}

describe("the sources", () => {
  it.each(SOURCES_AND_TESTS.filter(({ file }) => file.endsWith(".tsx")))(
    "wraps each text in an element in $file",
    ({ code: source }) => {
      const bare = bareTexts(parseAst(source, { lang: "tsx" })).map((part) => {
        const before = source.slice(0, part.start).split("\n");
        return `line ${before.length}: ${source.slice(part.start).split("\n")[0]}`;
      });
      expect(bare).toEqual([]);
    },
  );

  it("are checked by a rule that detects bare text", () => {
    const source = "const a = <p><b>x</b>{t('y')}</p>; const c = <>{name}</>; const d = <p>z</p>;";
    expect(bareTexts(parseAst(source, { lang: "tsx" }))).toHaveLength(2);
  });
});
