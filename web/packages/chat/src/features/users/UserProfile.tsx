import type { UserProfile as Profile, User } from "@kodama/client";
import { Avatar, userColor } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { hasUsername } from "@kodama/ui/text";
import type { ReactNode } from "react";
import { useOnline } from "../../chat/store/names";
import { InlineText } from "../../content/InlineText";
import { useIsMarkedGuest } from "./UserBadges";
import { useMinute } from "./useMinute";
import { useProfile } from "./useProfile";
import { isAtWork, localTimeAt, timeAtOffset } from "./workingHours";

/** A user's profile, in the profile card and in the details of a direct room. */
export function UserProfile({
  user,
  hasName = false,
  actionsSlot,
}: {
  readonly user: User;
  /** False where a heading already names the user. */
  readonly hasName?: boolean;
  readonly actionsSlot?: ReactNode;
}) {
  const t = useT();
  const online = useOnline(user.userId);
  // The cached fields appear at once, also offline.
  const { phone, utcOffsetS } = useProfile(user.userId).value ?? {};
  const { userId, displayName, reading, jobTitle } = user;
  return (
    <section {...userColor(userId)} aria-label={t("profile.title")} className="px-5 pb-3">
      <div className="profile-banner -mx-5 h-18" />
      <Avatar
        id={userId}
        name={displayName}
        size="large"
        online={online}
        className="-mt-9 rounded-full ring-4 ring-(--around,var(--paper))"
      />
      <div translate="no" className="mt-2 wrap-anywhere">
        {hasName && (
          <h2 className="text-xl leading-snug font-bold">
            <bdi>{displayName}</bdi>
          </h2>
        )}
        {reading !== undefined && (
          <p className="text-sm text-ink-faint">
            <bdi>{reading}</bdi>
          </p>
        )}
        {jobTitle !== undefined && (
          <p className="text-ink-soft">
            <bdi>{jobTitle}</bdi>
          </p>
        )}
      </div>
      {actionsSlot}
      <Facts user={user} phone={phone} utcOffsetS={utcOffsetS} />
    </section>
  );
}

function Facts({
  user,
  phone,
  utcOffsetS,
}: {
  readonly user: User;
  readonly phone: Profile["phone"];
  readonly utcOffsetS: Profile["utcOffsetS"];
}) {
  const t = useT();
  const dates = useDates();
  const now = useMinute();
  const isGuest = useIsMarkedGuest(user);
  const { status, workingHours: hours, department, username } = user;
  const timeOf = (time: string) => dates.time(new Date(`2000-01-01T${time}`));
  const clock = hours
    ? localTimeAt(hours.timeZone, now)?.time
    : utcOffsetS !== undefined && timeAtOffset(utcOffsetS, now);
  const doing = [status?.emoji, status?.text].filter(Boolean).join(" ");
  const until = status?.until && dates.brief(new Date(status.until), now);
  const account = user.former
    ? "presence.removed"
    : user.deactivated
      ? user.bot
        ? "bot.inactive"
        : "presence.deactivated"
      : user.bot
        ? "bot"
        : isGuest && "guest";
  return (
    <dl className="mt-4 grid grid-cols-[fit-content(45%)_minmax(0,1fr)] gap-x-5 gap-y-1.5 text-sm">
      {account && <Fact label={t("person.account")}>{t(account)}</Fact>}
      {doing !== "" && (
        <Fact label={t("person.now")}>
          <InlineText text={until ? t("person.until", { doing, when: until }) : doing} />
        </Fact>
      )}
      {department !== undefined && (
        <Fact label={t("profile.field.department")}>
          <bdi translate="no">{department}</bdi>
        </Fact>
      )}
      {hasUsername(user) && (
        <Fact label={t("auth.username")}>
          <bdi translate="no">{`@${username}`}</bdi>
        </Fact>
      )}
      {hours && (
        <Fact label={t("person.hours")}>{`${timeOf(hours.from)}–${timeOf(hours.to)}`}</Fact>
      )}
      {clock && (
        <Fact label={t("person.local")}>
          {!hours || isAtWork(hours, now)
            ? timeOf(clock)
            : t("person.away", { time: timeOf(clock) })}
        </Fact>
      )}
      {phone !== undefined && (
        <Fact label={t("profile.field.phone")}>
          <Phone number={phone} />
        </Fact>
      )}
    </dl>
  );
}

function Fact({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <>
      <dt className="text-ink-faint">{label}</dt>
      <dd className="wrap-anywhere">{children}</dd>
    </>
  );
}

/** Links only a plain number, because the digits of a remark or an extension would be dialed too. */
function Phone({ number }: { readonly number: string }) {
  const digits = number.normalize("NFKC").replace(/\(0\)|[\s().\p{Pd}/]/gu, "");
  return /^\+?\d+$/.test(digits) ? (
    <a href={`tel:${digits}`} dir="ltr" translate="no" className="text-accent-text underline">
      {number}
    </a>
  ) : (
    <bdi translate="no">{number}</bdi>
  );
}
