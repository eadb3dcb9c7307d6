import type { User } from "@kodama/client";
import { useOnline } from "../../chat/store/names";
import { InlineText } from "../../content/InlineText";
import { useDates } from "../../i18n/dates";
import { useT } from "../../i18n/i18n";
import { Avatar } from "../../ui/Avatar";
import { useMinute } from "./useMinute";
import { isAtWork, localTimeAt } from "./workingHours";

/** A user's profile, shown in the details of a direct room. */
export function UserProfile({ user }: { readonly user: User }) {
  const t = useT();
  const dates = useDates();
  const now = useMinute();
  const online = useOnline(user.userId);
  const { status, workingHours: hours, reading } = user;
  const clock = hours && localTimeAt(hours.timeZone, now);
  const timeOf = (time: string) => dates.time(new Date(`2000-01-01T${time}`));
  const until = status?.until === undefined ? undefined : new Date(status.until);
  const statusText = [status?.emoji, status?.text].filter(Boolean).join(" ");
  return (
    <section aria-label={t("profile.title")} className="px-5 pt-2 pb-3">
      <div className="flex items-center gap-4">
        <Avatar id={user.userId} name={user.displayName} size="large" online={online} />
        {reading !== undefined && (
          <p translate="no" className="min-w-0 text-ink-soft wrap-anywhere">
            <bdi>{reading}</bdi>
          </p>
        )}
      </div>
      <dl className="mt-4 grid grid-cols-[auto_minmax(0,1fr)] gap-x-5 gap-y-1.5 text-sm [&_dt]:text-ink-faint">
        {(user.former || user.deactivated || user.guest) && (
          <>
            <dt>{t("person.account")}</dt>
            <dd>
              {t(
                user.former
                  ? "presence.removed"
                  : user.deactivated
                    ? "presence.deactivated"
                    : "guest",
              )}
            </dd>
          </>
        )}
        {statusText !== "" && (
          <>
            <dt>{t("person.now")}</dt>
            <dd className="wrap-anywhere">
              <InlineText
                text={
                  until === undefined
                    ? statusText
                    : t("person.until", { doing: statusText, when: dates.brief(until, now) })
                }
              />
            </dd>
          </>
        )}
        {hours && (
          <>
            <dt>{t("person.hours")}</dt>
            <dd>{`${timeOf(hours.from)}–${timeOf(hours.to)}`}</dd>
          </>
        )}
        {hours && clock && (
          <>
            <dt>{t("person.local")}</dt>
            <dd className="tabular">
              {isAtWork(hours, now)
                ? timeOf(clock.time)
                : t("person.away", { time: timeOf(clock.time) })}
            </dd>
          </>
        )}
      </dl>
    </section>
  );
}
