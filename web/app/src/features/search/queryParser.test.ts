import { describe, expect, it } from "vitest";
import { written } from "./query";
import { MAX_QUERY, partsOf, wantedOf, without } from "./queryParser";

const read = (text: string) =>
  partsOf(text).map(({ filter, value, not }) => `${not ? "-" : ""}${filter ?? "word"}=${value}`);

describe("a search", () => {
  it("should be read as the server reads it", () => {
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

  it("should leave out what is being written", () => {
    expect(wantedOf("花見 from:")).toBe("花見");
    expect(wantedOf("from: 花見")).toBe("花見");
    expect(wantedOf("has:im 花見 after:20")).toBe("花見");
    expect(wantedOf('"from: a" has:image after:2026-12')).toBe('"from: a" has:image after:2026-12');
    expect(wantedOf(" in:")).toBe("");
  });

  it("should read an option as a word, and a filter name of either width as a filter", () => {
    expect(read("push --force -v ＩＮ：a")).toEqual([
      "word=push",
      "word=--force",
      "-word=v",
      "in=a",
    ]);
  });

  it("should leave pasted text as it is", () => {
    for (const text of ["error in: main -v", "mail from: a@b has: none after:5 tries", 'a "b']) {
      expect(wantedOf(text)).toBe(text);
    }
    expect(wantedOf("a from: has:file")).toBe("a has:file");
    expect(wantedOf("a\0b\ud83cc 🌱")).toBe("a b c 🌱");
  });

  it("should shorten a long text by whole characters and keep its filters", () => {
    const wanted = wantedOf(`in:a ${"🌱".repeat(2 * MAX_QUERY)} from:mei has:`);
    expect(wanted).toBe(`in:a ${"🌱".repeat(MAX_QUERY - 14)} from:mei`);
  });

  it("should have names with blanks in quotes", () => {
    expect(written("in", "花見")).toBe("in:花見");
    expect(written("in", "春 花見")).toBe('in:"春 花見"');
    expect(written("in", 'the "big spring" party')).toBe('in:"big spring"');
    expect(read(written("in", "春　花見"))).toEqual(["in=春　花見"]);
  });

  it("should close the gap where a part was", () => {
    expect(without("a from:b c", 2, 8)).toBe("a c");
    expect(without("from:b c", 0, 6)).toBe("c");
  });
});
