import { describe, expect, it } from "vitest";
import { formatFilter } from "./query";
import { MAX_QUERY_LENGTH, parseQuery, toServerQuery, withoutTerm } from "./queryParser";

const read = (text: string) =>
  parseQuery(text).map(({ filter, value, not }) => `${not ? "-" : ""}${filter ?? "word"}=${value}`);

describe("a search query", () => {
  it("is parsed like on the server", () => {
    expect(read('花見 from:mei -in:"春 花見" "as it stands" -no has：file')).toEqual([
      "word=花見",
      "from=mei",
      "-in=春 花見",
      "word=as it stands",
      "-word=no",
      "has=file",
    ]);
    expect(read("http://a.b xfrom:a - FROM:Ann")).toEqual([
      "word=http://a.b",
      "word=xfrom:a",
      "word=-",
      "from=Ann",
    ]);
    expect(read('in:"not closed')).toEqual(["in=not closed"]);
  });

  it("omits unfinished filters", () => {
    expect(toServerQuery("花見 from:")).toBe("花見");
    expect(toServerQuery("from: 花見")).toBe("花見");
    expect(toServerQuery("has:im 花見 after:20")).toBe("花見");
    expect(toServerQuery('"from: a" has:image after:2026-12')).toBe(
      '"from: a" has:image after:2026-12',
    );
    expect(toServerQuery(" in:")).toBe("");
  });

  it("treats an option as a word and accepts filter names of either width", () => {
    expect(read("push --force -v ＩＮ：a")).toEqual([
      "word=push",
      "word=--force",
      "-word=v",
      "in=a",
    ]);
  });

  it("leaves pasted text unchanged", () => {
    for (const text of ["error in: main -v", "mail from: a@b has: none after:5 tries", 'a "b']) {
      expect(toServerQuery(text)).toBe(text);
    }
    expect(toServerQuery("a from: has:file")).toBe("a has:file");
    expect(toServerQuery("a\0b\ud83cc 🌱")).toBe("a b c 🌱");
  });

  it("is truncated by whole characters and keeps its filters", () => {
    const requested = toServerQuery(`in:a ${"🌱".repeat(2 * MAX_QUERY_LENGTH)} from:mei has:`);
    expect(requested).toBe(`in:a ${"🌱".repeat(MAX_QUERY_LENGTH - 14)} from:mei`);
  });

  it("quotes values that contain spaces", () => {
    expect(formatFilter("in", "花見")).toBe("in:花見");
    expect(formatFilter("in", "春 花見")).toBe('in:"春 花見"');
    expect(formatFilter("in", 'the "big spring" party')).toBe('in:"big spring"');
    expect(read(formatFilter("in", "春　花見"))).toEqual(["in=春　花見"]);
  });

  it("closes the gap left by a removed token", () => {
    expect(withoutTerm("a from:b c", 2, 8)).toBe("a c");
    expect(withoutTerm("from:b c", 0, 6)).toBe("c");
  });
});

it("reads guillemets and corner brackets as quotes only at the start of a term", () => {
  const terms = parseQuery('«le jardin» 「a b」 in:企画「春」 in:"Projet «Été»"');
  expect(terms.map(({ value }) => value)).toEqual([
    "le jardin",
    "a b",
    "企画「春」",
    "Projet «Été»",
  ]);
});
