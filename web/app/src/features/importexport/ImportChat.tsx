import { useChat } from "@kodama/chat";
import type { Import, ImportCounts, ListEncoding } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useRef, useState } from "react";
import { EncodingSelect } from "../invitations/EncodingSelect";

const POLL_INTERVAL_MS = 1000;
const KINDS = ["people", "guests", "rooms", "messages", "files", "emoji"] as const;
const OUTCOMES = ["read", "imported", "thereAlready", "leftOut", "failed"] as const;

/** Imports messages from another chat system, starting with a dry run. */
export default function ImportChat() {
  const t = useT();
  const { api } = useChat().client;
  const [file, setFile] = useState<File>();
  const [chosenEncoding, setChosenEncoding] = useState<ListEncoding>();
  const [preview, setPreview] = useState(true);
  const [run, setRun] = useState<Import>();
  const field = useRef<HTMLInputElement>(null);
  const bringing = useAction();
  const bring = (chosen: File, dryRun: boolean, encoding?: ListEncoding) =>
    void bringing.run(async () => {
      setFile(chosen);
      setChosenEncoding(encoding);
      setPreview(dryRun);
      setRun(undefined);
      let now = await api.admin.beginImport(chosen, { dryRun, encoding });
      while (now.state === "running") {
        setRun(now);
        await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
        now = await api.admin.import(now.importId);
      }
      setRun(now);
    });
  return (
    <div className="py-3">
      <p className="phrases text-fine text-ink-faint">{t("import.hint")}</p>
      <input
        ref={field}
        type="file"
        hidden
        onChange={(event) => {
          const [chosen] = event.target.files ?? [];
          if (chosen !== undefined) {
            bring(chosen, true);
          }
          event.target.value = "";
        }}
      />
      <div className="mt-3 flex flex-wrap gap-2">
        <Button busy={bringing.busy} onClick={() => field.current?.click()}>
          {t("import.choose")}
        </Button>
        {file !== undefined && preview && run?.state === "done" && (
          <Button
            kind="primary"
            busy={bringing.busy}
            onClick={() => bring(file, false, chosenEncoding)}
          >
            {t("import.now")}
          </Button>
        )}
      </div>
      {file !== undefined && preview && !/\.zip$/i.test(file.name) && (
        <EncodingSelect
          value={chosenEncoding}
          disabled={bringing.busy}
          onChange={(encoding) => bring(file, true, encoding)}
        />
      )}
      {bringing.error !== null && <ErrorNotice>{bringing.error}</ErrorNotice>}
      {run !== undefined && <Report run={run} preview={preview} />}
    </div>
  );
}

function Report({ run, preview }: { readonly run: Import; readonly preview: boolean }) {
  const t = useT();
  const { counted, named = [] } = run.report;
  if (run.state !== "done" || counted === undefined) {
    return (
      <p role="status" className="mt-3 text-sm wrap-anywhere">
        {run.state === "failed" ? run.told : `${t("import.running")} ${run.told}`}
      </p>
    );
  }
  return (
    <div role="status" className="mt-4">
      <p className="text-sm font-semibold">{t(preview ? "import.trial" : "import.done")}</p>
      <div className="quiet-scroll mt-2 overflow-x-auto">
        <table className="tabular text-sm">
          <thead>
            <tr>
              <td />
              {OUTCOMES.map((end) => (
                <th key={end} scope="col" className="px-2 py-1 text-end font-normal text-ink-faint">
                  {t(`import.${end}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {KINDS.filter((kind) => kind !== "guests" || counted[kind]?.read).map((kind) => (
              <Row key={kind} label={t(`import.${kind}`)} counted={counted[kind]} />
            ))}
          </tbody>
        </table>
      </div>
      {named.length > 0 && (
        <details className="mt-3 text-fine">
          <summary>{t("import.named")}</summary>
          <ul translate="no" className="mt-1 wrap-anywhere text-ink-faint">
            {named.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}

function Row({
  label,
  counted,
}: {
  readonly label: string;
  readonly counted?: ImportCounts | undefined;
}) {
  const language = useCurrentLanguage();
  return (
    <tr>
      <th scope="row" className="py-1 pe-3 text-start font-normal">
        {label}
      </th>
      {OUTCOMES.map((end) => (
        <td key={end} className="px-2 py-1 text-end">
          {(counted?.[end] ?? 0).toLocaleString(language)}
        </td>
      ))}
    </tr>
  );
}
