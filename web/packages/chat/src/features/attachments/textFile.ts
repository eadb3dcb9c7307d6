/** The encoding that Windows programs use for text in a language, if it is not Windows-1252. */
const LEGACY_ENCODINGS: Readonly<Record<string, string>> = {
  ar: "windows-1256",
  ja: "shift_jis",
  ko: "euc-kr",
  pl: "windows-1250",
  vi: "windows-1258",
  "zh-Hans": "gb18030",
  "zh-Hant": "big5",
};

/**
 * Decodes the beginning of a file, without a character that is cut off. Text that is neither UTF-16
 * with a byte order mark nor UTF-8 is read in the legacy encoding of the user's language.
 */
export function decodeText(bytes: Uint8Array, language: string): string {
  const mark = `${bytes[0]} ${bytes[1]}`;
  const unicode = { "255 254": "utf-16le", "254 255": "utf-16be" }[mark] ?? "utf-8";
  try {
    return new TextDecoder(unicode, { fatal: true }).decode(bytes, { stream: true });
  } catch {
    const legacy = LEGACY_ENCODINGS[language] ?? "windows-1252";
    return new TextDecoder(legacy).decode(bytes, { stream: true });
  }
}

/** Parses CSV whose separator is the comma, semicolon or tab that its first line has most often. */
export function parseCsv(text: string): readonly (readonly string[])[] {
  const [header = ""] = text.replace(/"[^"]*"/g, "").split(/[\r\n]/, 1);
  const [separator] = [",", ";", "\t"].sort(
    (a, b) => header.split(b).length - header.split(a).length,
  );
  const cell = new RegExp(
    `(?:"((?:[^"]|"")*)"|([^${separator}\\r\\n]*))(${separator}|\\r\\n?|\\n|$)`,
    "gy",
  );
  const rows: string[][] = [];
  let row: string[] = [];
  for (const [all, quoted, plain = "", end] of text.matchAll(cell)) {
    if (all !== "" || row.length > 0) {
      row.push(quoted?.replaceAll('""', '"') ?? plain);
      if (end !== separator) {
        rows.push(row);
        row = [];
      }
    }
  }
  return rows;
}
