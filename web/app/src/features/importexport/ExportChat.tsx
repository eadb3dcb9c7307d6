import { useChat } from "@kodama/chat";
import type { Export } from "@kodama/client";
import { Button, ErrorNotice, SegmentedControl } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useState } from "react";
import { downloadUrl } from "../../browser/download";

const POLL_INTERVAL_MS = 1000;
const FORMATS = ["kodama", "mattermost", "html"] as const;

/** The browser starts the download promptly or not at all, so give up after this many polls. */
const MAX_POLLS = 30;

/** Exports all messages. The browser downloads the file while the server writes it. */
export default function ExportChat() {
  const t = useT();
  const { api } = useChat().client;
  const [format, setFormat] = useState<(typeof FORMATS)[number]>("kodama");
  const [run, setRun] = useState<Export>();
  const taking = useAction();
  const take = () =>
    void taking.run(async () => {
      setRun(undefined);
      const started = await api.admin.beginExport(format);
      downloadUrl(`${api.baseUrl}${started.url}`);
      let now: Export = started;
      for (let waits = 0; now.state === "running"; waits++) {
        setRun(now);
        if (now.allRooms === 0 && waits > MAX_POLLS) {
          now = { ...now, state: "failed" };
          break;
        }
        await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
        now = await api.admin.export(started.exportId);
      }
      setRun(now);
    });
  return (
    <div className="py-3">
      <p className="phrases text-fine text-ink-faint">{t("export.hint")}</p>
      <SegmentedControl
        label={t("export.format")}
        value={format}
        options={FORMATS.map((value) => ({ value, label: t(`export.format.${value}`) }))}
        onChange={setFormat}
      />
      <Button busy={taking.busy} onClick={take}>
        {t("export.now")}
      </Button>
      {taking.error !== null && <ErrorNotice>{taking.error}</ErrorNotice>}
      {run !== undefined && taking.error === null && (
        <p role="status" className="mt-3 text-sm">
          {t(`export.${run.state}`, {
            rooms: run.rooms,
            all: run.allRooms,
            messages: run.messages,
          })}
        </p>
      )}
    </div>
  );
}
