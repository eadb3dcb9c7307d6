import type { DrivenEditor } from "../DrivenEditor";

export const SAMPLES = [
  "rm -rf _build_ && mv _old_ x",
  `{"name": "_default_"} LIKE '_a_' \\*b\\*`,
  "spec:\n  containers:\n    - name: web\n      image: nginx\n    - name: db",
  "a.rb:1:in `foo'\n\tfrom b.rb:2:in `bar'\n\tfrom c.rb:3:in `baz'",
  "* * * * * backup `date +%F`\n* * * * * sync",
  '12:00\t"GET /"\t200\n12:01\t"GET /a"\t404',
  "1. Run\n   ```sh\n   make *all*\n   ```\n2. Wait\n\n\n- a\n- b",
  "function greet(name) {\n  return `Hello $name`;\n}",
  "締切は**1/15**まで、~~月曜~~ 火曜です。",
];
export const WORDS = [
  ..."CI/CD,Due 1/15,R&D,x=1,<5 min,締切1/15まで,月曜,です,「,」,。,강조,العربية,👩‍🌾,word,12".split(
    ",",
  ),
  ..."/=<&%!:,.()-+ ",
];
export const PIECES = [
  ...WORDS,
  ..."*_~`>|\\[]\n\n  ",
  ..."**¦~~¦**b**¦*i*¦_e f_¦~~s~~¦`c`¦``d`e``¦\n> ¦\n- ¦\n- a\n- b¦\n1. a\n2. b¦\n  - n¦\n- [x] t".split(
    "¦",
  ),
  ..."\n```\ncode\n```\n¦\n|a|b|\n|-|-:|\n|c|d|\n¦[l](https://a.bc/d)¦https://a.bc/d_e ¦@ann ¦@haruさん".split(
    "¦",
  ),
];

export const BLOCKS = PIECES.filter((piece) => /\n./.test(piece));

export const GRAPHEMES = new Intl.Segmenter();

export type Random = ReturnType<typeof seeded>;

/** Returns generators whose values depend only on the seed. */
export function seeded(seed: number) {
  let state = Math.imul(seed, 2_654_435_761);
  const below = (bound: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
  const pick = <T>(from: readonly T[]) => from[below(from.length)] as T;
  const some = (from: readonly string[], max: number) =>
    Array.from({ length: 1 + below(max) }, () => pick(from)).join("");
  const text = () => (below(3) === 0 ? pick(SAMPLES) : some(PIECES, 8));
  /** A caret cannot stand inside a grapheme cluster, such as an emoji sequence. */
  const position = ({ doc }: DrivenEditor) => {
    const $pos = doc.resolve(1 + below(doc.content.size - 1));
    if ($pos.depth === 0) {
      return $pos.pos;
    }
    const line = doc.textBetween($pos.start(), $pos.end(), "", "\ufffc");
    return (
      $pos.start() + (GRAPHEMES.segment(line).containing($pos.parentOffset)?.index ?? line.length)
    );
  };
  return { below, pick, some, text, position };
}
