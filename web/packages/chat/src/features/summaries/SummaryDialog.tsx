import type { Room } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice, Spinner } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ModelLabel } from "../model/ModelLabel";
import { modelErrorText } from "../model/modelErrorText";
import { useModel } from "../model/useModel";
import { SummaryPoints } from "./SummaryPoints";
import { type SummaryRange, useModelSummary } from "./useModelSummary";

/** The model's summary of a thread or of unread messages. Closing it cancels the work. */
export default function SummaryDialog({
  room,
  range,
  onClose,
}: {
  readonly room: Room;
  readonly range: SummaryRange;
  readonly onClose: () => void;
}) {
  const t = useT();
  const host = useModel().chat?.host;
  const { value, pending, loading, failure, reload } = useModelSummary(room.roomId, range);
  const threadSeq = "threadSeq" in range ? range.threadSeq : undefined;
  const hasFailed = !loading && failure != null;
  return (
    <Dialog
      open
      onClose={onClose}
      title={t(threadSeq === undefined ? "summarize.unread" : "summarize.thread")}
    >
      <DialogBody isText>
        <div className="flex flex-col gap-3">
          {host !== undefined && <ModelLabel host={host} />}
          {(value ?? pending)?.truncated && (
            <p className="phrases rounded-lg bg-warn-soft px-3 py-2 text-sm text-warn-ink">
              {t("summarize.truncated")}
            </p>
          )}
          {loading && <Progress percent={pending?.percent} />}
          {hasFailed && <ErrorNotice>{modelErrorText(failure, t)}</ErrorNotice>}
          {value && (
            <SummaryPoints
              room={room}
              threadSeq={threadSeq}
              points={value.points ?? []}
              onGo={onClose}
            />
          )}
          <p role="status" className="text-fine text-ink-faint">
            {value &&
              (value.messageCount === 0
                ? t("summarize.empty")
                : t("summarize.count", { count: value.messageCount }))}
          </p>
        </div>
      </DialogBody>
      <DialogActions>
        {!value && <Button onClick={onClose}>{t("app.cancel")}</Button>}
        {hasFailed && (
          <Button kind="primary" onClick={() => void reload()}>
            {t("app.retry")}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  );
}

function Progress({ percent }: { readonly percent: number | undefined }) {
  const label = useT()("summarize.pending");
  return (
    <div className="flex items-center gap-3 py-2 text-ink-soft">
      <Spinner label={label} />
      <span aria-hidden="true">{label}</span>
      {!!percent && (
        <progress
          aria-label={label}
          max={100}
          value={percent}
          className="min-w-0 flex-1 accent-accent"
        />
      )}
    </div>
  );
}
