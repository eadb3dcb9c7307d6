import { useChat } from "@kodama/chat";
import {
  type AccountRole,
  ProblemError,
  type UserAccount,
  type UserAction,
  type UserActionResult,
} from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { describeError, useAction } from "@kodama/ui/requests";
import { useEffect, useRef, useState } from "react";
import { OwnedRooms } from "./OwnedRooms";

/** Small enough for a request to finish quickly, even if it deletes users. */
const BATCH_SIZE = 25;
const MAX_NAMES = 10;
const ROLES = ["guest", "member", "user_manager", "admin"] as const;

/**
 * Confirms a bulk action, runs it, and names each user for whom the server rejected it. After a
 * failed request, confirming again continues. Closing the dialog stops after the current batch.
 */
export function BulkActionDialog({
  action,
  users,
  onApplied,
  onClose,
}: {
  readonly action: UserAction["action"];
  readonly users: readonly UserAccount[];
  readonly onApplied: () => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const [role, setRole] = useState<AccountRole>("member");
  const [results, setResults] = useState<readonly UserActionResult[]>([]);
  const { run, busy, error } = useAction();
  const isOpen = useRef(true);
  useEffect(() => {
    isOpen.current = true;
    return () => {
      isOpen.current = false;
    };
  }, []);
  const apply = async () => {
    for (let start = results.length; start < users.length && isOpen.current; start += BATCH_SIZE) {
      const userIds = users.slice(start, start + BATCH_SIZE).map((user) => user.userId);
      const batch = await api.admin.applyUserAction({
        action,
        userIds,
        ...(action === "set_role" && { role }),
      });
      setResults((earlier) => [...earlier, ...batch]);
    }
  };
  const hasStarted = busy || results.length > 0;
  const isDone = results.length === users.length;
  const count = users.length;
  return (
    <Dialog
      open
      onClose={onClose}
      title={t(`bulk.${action}.title`, { count })}
      hint={t(`bulk.${action}.hint`)}
    >
      <DialogBody>
        <div className="space-y-3 text-sm">
          <p translate="no" className="wrap-anywhere">
            {users
              .slice(0, MAX_NAMES)
              .map((user) => `@${user.username}`)
              .join(", ")}
          </p>
          {count > MAX_NAMES && <p>{t("audit.more", { count: count - MAX_NAMES })}</p>}
          {action === "deactivate" && !hasStarted && <OwnedRooms users={users} />}
          {action === "set_role" && (
            <select
              aria-label={t("bulk.role")}
              value={role}
              disabled={hasStarted}
              onChange={(event) => setRole(event.target.value as AccountRole)}
              className="h-10 w-full rounded-lg border border-edge bg-raise px-2"
            >
              {ROLES.map((value) => (
                <option key={value} value={value}>
                  {t(`userValue.${value}`)}
                </option>
              ))}
            </select>
          )}
          <p role="status" className="font-semibold">
            {hasStarted
              ? t("bulk.progress", { done: results.filter(({ ok }) => ok).length, count })
              : ""}
          </p>
          <ul className="space-y-1">
            {results.map(
              ({ userId, ok, code = "", detail = "" }, index) =>
                !ok && (
                  <li key={userId} className="flex flex-wrap gap-x-2 text-danger">
                    <bdi translate="no" className="font-semibold">
                      {users[index]?.displayName}
                    </bdi>
                    <span>{describeError(new ProblemError(400, code, detail, undefined), t)}</span>
                  </li>
                ),
            )}
          </ul>
          {error !== null && <ErrorNotice>{error}</ErrorNotice>}
        </div>
      </DialogBody>
      <DialogActions>
        <Button onClick={onClose}>{t(isDone ? "bulk.done" : "app.cancel")}</Button>
        {!isDone && (
          <Button
            kind={action === "reactivate" ? "primary" : "danger"}
            busy={busy}
            onClick={() => void run(apply).then(onApplied)}
          >
            {t(`bulk.${action}`)}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  );
}
