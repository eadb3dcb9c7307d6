import { sanitizeText } from "../drafts/sanitize";

/** The content of a paste or a drop. */
export interface Transferred {
  readonly text: string;
  readonly html: string;
  readonly files: readonly File[];
}

export function readTransfer(data: DataTransfer): Transferred {
  return {
    text: sanitizeText(data.getData("text/plain").replace(/\r\n?/g, "\n")),
    html: data.getData("text/html"),
    files: [...data.files],
  };
}

/**
 * Whether the files of a paste are its content: the text has only their URLs, paths or names. Office
 * programs also put an image of copied text on the clipboard.
 */
export function isFilePaste({ text, html, files }: Transferred): boolean {
  const isLocation = (line: string) =>
    /^(file:.*|(https?|blob|data):\S+)?$/i.test(line) ||
    files.some(({ name }) => line.endsWith(name));
  return (
    files.length > 0 &&
    (text === "" || html === "" || /<img\b/i.test(html)) &&
    text.split("\n").every((line) => isLocation(line.trim()))
  );
}
