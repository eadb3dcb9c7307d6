import { expect, test } from "vitest";
import { SOURCES } from "./sources";

/** `@kodama/react` bundles these packages, and also runs on React 18. */
const EMBEDDED = SOURCES.filter(({ workspace }) => workspace !== "app");

const NEEDS_REACT_19: Record<string, RegExp> = {
  "a new export":
    /\b(?:use|useEffectEvent|useActionState|useOptimistic|useFormStatus|Activity|ViewTransition)\b[^;"]*\} from "react(?:-dom)?"/,
  "a context as its own provider": /<\w+Context\s+value=|createElement\(\w+Context,/,
  "`ref` as a property of a component": /<[A-Z]\w*\s(?:[^<>]|=>)*?(?<![\w-])ref=/,
  "a boolean `inert`": /\sinert(?:=\{|\s*\/?>)/,
};

const findings = (code: string) =>
  Object.keys(NEEDS_REACT_19).filter((name) => NEEDS_REACT_19[name]?.test(code));

test.each([
  'import { use, useId } from "react";',
  "<RoomContext\n  value={room}>",
  "<Button onClick={() => close()} ref={button}>",
  "<div inert={isCovered}>",
])("recognizes %s", (code) => {
  expect(findings(code)).toHaveLength(1);
});

test("the embeddable packages use nothing that React 18 lacks", () => {
  const found = EMBEDDED.flatMap(({ workspace, file, code }) =>
    findings(code).map((name) => `${workspace}/src/${file}: ${name}`),
  );

  expect(found).toEqual([]);
});
