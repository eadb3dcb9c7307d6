import type { ListEncoding } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";

/** Encoding names, which are not translated. */
const ENCODINGS: Readonly<Record<Exclude<ListEncoding, "utf_8">, string>> = {
  cp932: "Shift_JIS (CP932)",
  cp1252: "Windows-1252",
  utf_16le: "UTF-16 LE",
  utf_16be: "UTF-16 BE",
};

/** Selects the encoding of a text file. Without one, the server reads Unicode. */
export function EncodingSelect({
  value,
  disabled,
  onChange,
}: {
  readonly value: ListEncoding | undefined;
  readonly disabled: boolean;
  readonly onChange: (encoding: ListEncoding | undefined) => void;
}) {
  const t = useT();
  return (
    <label className="flex items-center gap-3 py-2 text-sm">
      <span className="phrases flex-1">{t("bulkInvite.encoding")}</span>
      <select
        value={value ?? ""}
        disabled={disabled}
        onChange={(event) =>
          onChange((event.target.value || undefined) as ListEncoding | undefined)
        }
        className="h-10 rounded-lg border border-edge bg-raise px-2 md:h-9"
      >
        <option value="">Unicode (UTF-8)</option>
        {Object.entries(ENCODINGS).map(([encoding, name]) => (
          <option key={encoding} value={encoding}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
}
