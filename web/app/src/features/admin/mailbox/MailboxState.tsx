import { useChat } from "@kodama/chat";
import { cx } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { usePolling } from "../../../requests/usePolling";

const POLL_MS = 5_000;
const CONNECTING_POLL_MS = 1_000;

/** Whether email is arriving, and if not, why. */
export function MailboxState() {
  const t = useT();
  const dates = useDates();
  const { admin } = useChat().client.api;
  const loaded = useLoad((signal) => admin.getMailbox({ signal }), [admin]);
  usePolling(loaded, loaded.value?.state === "connecting" ? CONNECTING_POLL_MS : POLL_MS);
  if (loaded.value === undefined) {
    return <LoadStatus of={loaded} />;
  }
  const { state, error, checkedAt, skipped } = loaded.value;
  const checked = checkedAt === undefined ? undefined : new Date(checkedAt);
  return (
    <div className="space-y-1 py-3 text-fine text-ink-soft">
      <p
        role="status"
        className={cx("text-sm font-semibold", state === "failing" ? "text-danger" : "text-ink")}
      >
        {t(`mailbox.state.${state}`)}
      </p>
      {error !== undefined && (
        <p lang="en" className="wrap-anywhere">
          {error}
        </p>
      )}
      {checked && (
        <p>{t("mailbox.checked", { time: `${dates.date(checked)} ${dates.time(checked)}` })}</p>
      )}
      {skipped > 0 && <p>{t("mailbox.skipped", { number: skipped })}</p>}
      <LoadStatus of={loaded} quiet />
    </div>
  );
}
