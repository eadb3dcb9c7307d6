import { useChat } from "@kodama/chat";
import {
  type Import,
  type KodamaApi,
  type ListEncoding,
  NetworkError,
  ProblemError,
} from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog, useAction } from "@kodama/ui/requests";
import { useRef, useState } from "react";
import { EncodingSelect } from "../invitations/EncodingSelect";
import { FirstSignIn } from "./FirstSignIn";
import { ImportReport } from "./ImportReport";
import { type Answers, unanswered, WhoIsWho } from "./WhoIsWho";

const POLL_INTERVAL_MS = 1000;

interface Source {
  readonly file: File;
  readonly encoding?: ListEncoding | undefined;
}

/** Imports messages from another chat system, starting with a dry run. */
export default function ImportChat() {
  const t = useT();
  const { api } = useChat().client;
  const [source, setSource] = useState<Source>();
  // Separate states, so that the preview's counts can never pass for a result.
  const [preview, setPreview] = useState<Import>();
  const [result, setResult] = useState<Import>();
  const [answers, setAnswers] = useState<Answers>(new Map());
  const [isSent, setSent] = useState(false);
  const [hasUnsavedLinks, setUnsavedLinks] = useState(false);
  const [isAsking, setAsking] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  const { run, busy, error } = useAction();

  const startPreview = ({ file, encoding }: Source) =>
    void run(async () => {
      setSource({ file, encoding });
      setPreview(undefined);
      setResult(undefined);
      setAnswers(new Map());
      setSent(false);
      await follow(api, await api.admin.beginImport(file, { dryRun: true, encoding }), setPreview);
    });
  const startImport = ({ file, encoding }: Source, { importId }: Import) =>
    void run(async () => {
      setResult(undefined);
      if (answers.size > 0) {
        const users = [...answers].map(([id, account]) => ({ id, account: account?.username }));
        await api.admin.setImportMapping(importId, { users });
      }
      const mapping = answers.size > 0 && { mappingFrom: importId };
      setSent(true);
      const started = await api.admin.beginImport(file, { dryRun: false, encoding, ...mapping });
      await follow(api, started, setResult);
    });

  const chooseFile = () => field.current?.click();

  const users = preview?.report.users ?? [];
  const isImported = result?.state === "done";
  const canImport = preview?.state === "done" && !isImported;
  const shown = result ?? preview;
  return (
    <div className="py-3">
      <p className="phrases text-fine text-ink-faint">{t("import.hint")}</p>
      <input
        ref={field}
        type="file"
        hidden
        onChange={(event) => {
          const [file] = event.target.files ?? [];
          if (file !== undefined) {
            startPreview({ file });
          }
          event.target.value = "";
        }}
      />
      <Button
        busy={busy}
        className="mt-3"
        onClick={hasUnsavedLinks ? () => setAsking(true) : chooseFile}
      >
        {t("import.choose")}
      </Button>
      {isAsking && (
        <ConfirmDialog
          title={t("import.signIn.unsaved")}
          hint={t("import.signIn.unsaved.hint")}
          action={t("import.choose")}
          onConfirm={chooseFile}
          onClose={() => setAsking(false)}
        />
      )}
      {source !== undefined && !isSent && !/\.zip$/i.test(source.file.name) && (
        <EncodingSelect
          value={source.encoding}
          disabled={busy}
          onChange={(encoding) => startPreview({ ...source, encoding })}
        />
      )}
      {shown !== undefined && (busy || shown.state !== "running") && (
        <ImportReport run={shown} isPreview={result === undefined} />
      )}
      {canImport && (
        <WhoIsWho users={users} answers={answers} disabled={busy} onChange={setAnswers} />
      )}
      <div className="mt-4 space-y-3">
        {error !== null && <ErrorNotice>{error}</ErrorNotice>}
        {error !== null && isSent && <p className="phrases text-sm">{t("import.unconfirmed")}</p>}
        {canImport && source !== undefined && (
          <Button
            kind="primary"
            busy={busy}
            disabled={unanswered(users, answers).length > 0}
            onClick={() => startImport(source, preview)}
          >
            {t("import.now")}
          </Button>
        )}
      </div>
      {isImported && (
        <FirstSignIn users={result.report.users ?? []} onUnsavedChange={setUnsavedLinks} />
      )}
    </div>
  );
}

/** The import continues on the server, so a short outage does not end the polling. */
const MAX_FAILED_POLLS = 30;

/** Reports each state of an import until it has ended. */
async function follow(api: KodamaApi, started: Import, onChange: (run: Import) => void) {
  let run = started;
  let failures = 0;
  onChange(run);
  while (run.state === "running") {
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    try {
      run = await api.admin.import(run.importId);
      failures = 0;
      onChange(run);
    } catch (error) {
      const isTemporary =
        error instanceof NetworkError || (error instanceof ProblemError && error.status >= 429);
      if (!isTemporary || ++failures === MAX_FAILED_POLLS) {
        throw error;
      }
    }
  }
}
