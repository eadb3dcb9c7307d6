import { type Attachment, NetworkError } from "@kodama/client";
import { Dialog, DialogBody, plainName } from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { useFileLink } from "./fileLinks";
import { decodeText, parseCsv } from "./textFile";

const MAX_BYTES = 32 * 1024;
const MAX_ROWS = 200;
const MAX_COLUMNS = 50;

/** Shows the beginning of a text file, or of a CSV file as a table. */
export default function TextPreview({
  file,
  onClose,
}: {
  readonly file: Attachment;
  readonly onClose: () => void;
}) {
  const t = useT();
  const [, renew] = useFileLink(file.fileId);
  const text = useLoad(
    async (signal) => {
      const { status, url } = await renew();
      if (status === "failed") {
        throw new NetworkError("The file's URL could not be requested.");
      }
      return url === undefined ? null : readBeginning(url, signal);
    },
    [renew],
    { refresh: false },
  );
  const rows = text.value && /\.[ct]sv$/i.test(file.name) ? parseCsv(text.value) : [];
  const isPartial =
    file.size > MAX_BYTES || rows.length > MAX_ROWS || rows.some((row) => row.length > MAX_COLUMNS);
  return (
    <Dialog
      open
      onClose={onClose}
      title={plainName(file.name)}
      hint={isPartial ? t("file.preview.partial") : undefined}
    >
      <DialogBody isText>
        <LoadStatus of={text} />
        {text.value === null ? (
          <p className="pb-3 text-sm text-ink-soft">{t("file.noPreview")}</p>
        ) : rows.length > 0 ? (
          <Table rows={rows} />
        ) : (
          <pre
            dir="auto"
            translate="no"
            className="pb-3 text-fine whitespace-pre-wrap wrap-anywhere"
          >
            {text.value}
          </pre>
        )}
      </DialogBody>
    </Dialog>
  );
}

function Table({ rows }: { readonly rows: ReturnType<typeof parseCsv> }) {
  return (
    <table translate="no" className="mb-3 min-w-full text-fine">
      <tbody>
        {[...rows.slice(0, MAX_ROWS).entries()].map(([line, row]) => (
          <tr key={line} className="first:font-semibold">
            {[...row.slice(0, MAX_COLUMNS).entries()].map(([column, cell]) => (
              <td key={column} dir="auto" className="border border-line px-2 py-1 whitespace-pre">
                {cell}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Returns null if the download is blocked, or redirects to S3, which the page may not fetch from. */
async function readBeginning(url: string, signal: AbortSignal): Promise<string | null> {
  const headers = { Range: `bytes=0-${MAX_BYTES - 1}` };
  const response = await fetch(url, { headers, redirect: "manual", cache: "no-store", signal });
  if (!response.ok) {
    return null;
  }
  const bytes = new Uint8Array(await response.arrayBuffer()).subarray(0, MAX_BYTES);
  return decodeText(bytes, useLanguage.getState().language);
}
