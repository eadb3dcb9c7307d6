import { useChatState } from "@kodama/chat";
import type { UserAccount } from "@kodama/client";
import { Avatar, cx } from "@kodama/ui";
import { isolateName, Sentence, useDates, useT, useToday } from "@kodama/ui/i18n";
import { Badge } from "../Badge";
import { describeAccount } from "./accounts";

/** A user's cells in the table. A compact row has only one, which lists the main properties. */
export function UserCells({
  user,
  compact,
  isHeld,
}: {
  readonly user: UserAccount;
  readonly compact: boolean;
  readonly isHeld: boolean;
}) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const isSelf = useChatState((state) => state.self.userId === user.userId);
  const name = isolateName(user.displayName);
  const { role, status, deactivatedBy, twoFactor, source } = describeAccount(user, t);
  const seen = user.lastSeen && dates.brief(new Date(user.lastSeen), today);
  return (
    <>
      <th scope="row" className="w-full max-w-0 py-2 text-start font-normal">
        <div className="flex items-center gap-3">
          <Avatar
            id={user.userId}
            name={user.displayName}
            className={cx(user.deactivated && "opacity-50 grayscale")}
          />
          <div className="min-w-0">
            <div className="flex items-center gap-2">
              <p className="truncate font-semibold">
                <Sentence text={isSelf ? t("members.you", { name }) : name} />
              </p>
              {isHeld && <Badge text={t("hold.active")} />}
            </div>
            <p className="flex flex-wrap gap-x-3 text-fine text-ink-faint *:min-w-0 *:truncate">
              <span translate="no">{`@${user.username}`}</span>
              {user.email !== undefined && <span translate="no">{user.email}</span>}
              {user.expiresAt !== undefined && (
                <span>{t("access.until", { when: dates.dateTime(new Date(user.expiresAt)) })}</span>
              )}
            </p>
            {compact && (
              <p className="flex flex-wrap gap-x-3 text-fine text-ink-soft">
                <span>{role}</span>
                {user.deactivated && (
                  <span className="text-danger">{[status, ...deactivatedBy].join(" · ")}</span>
                )}
                {user.twoFactor && <span>{t("userColumn.two_factor")}</span>}
                {user.source !== "local" && <span>{source}</span>}
                {seen && <span>{t("presence.seen", { when: seen })}</span>}
              </p>
            )}
          </div>
        </div>
      </th>
      {!compact && (
        <>
          <td>{role}</td>
          <td className={cx(user.deactivated && "text-danger")}>
            <span>{status}</span>
            {deactivatedBy.map((party) => (
              <p key={party} className="text-fine text-ink-soft">
                {party}
              </p>
            ))}
          </td>
          <td>{twoFactor}</td>
          <td>{source}</td>
          <td>{seen || t("userValue.never")}</td>
          <td>{dates.brief(new Date(user.createdAt), today)}</td>
        </>
      )}
    </>
  );
}
