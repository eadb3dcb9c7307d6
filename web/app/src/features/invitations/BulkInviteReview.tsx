import { usePermission } from "@kodama/chat";
import type { UserListEntry } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import type { ReactNode } from "react";

/** The skipped rows that the administrator has chosen to invite. */
export interface Review {
  readonly guests: boolean;
  readonly statuses: readonly string[];
}

export const NOT_REVIEWED: Review = { guests: false, statuses: [] };

const needsReview = ({ leftOut }: UserListEntry) =>
  leftOut === "guest" || leftOut === "unknown_status";

export function isRequested(user: UserListEntry, { guests, statuses }: Review): boolean {
  return needsReview(user)
    ? (guests || !user.guest) && (!user.unknownStatus || statuses.includes(user.unknownStatus))
    : user.leftOut === undefined;
}

/** Offers a checkbox for the guests of a list, and one for each unknown status. */
export function BulkInviteReview({
  users,
  review,
  onChange,
}: {
  readonly users: readonly UserListEntry[];
  readonly review: Review;
  readonly onChange: (review: Review) => void;
}) {
  const t = useT();
  const mayInviteGuests = usePermission("invite_guests");
  const skipped = users.filter(needsReview);
  const hasGuests = mayInviteGuests && skipped.some(({ guest }) => guest);
  const statuses = [...new Set(skipped.flatMap(({ unknownStatus }) => unknownStatus ?? []))];
  if (!hasGuests && statuses.length === 0) {
    return null;
  }
  return (
    <div className="py-2">
      <fieldset>
        <legend className="phrases mb-1">{t("bulkInvite.review")}</legend>
        <ul className="quiet-scroll max-h-48 overflow-y-auto">
          {hasGuests && (
            <Choice checked={review.guests} onChange={(guests) => onChange({ ...review, guests })}>
              {t("bulkInvite.review.guests")}
            </Choice>
          )}
          {statuses.map((status) => (
            <Choice
              key={status}
              checked={review.statuses.includes(status)}
              onChange={(isChecked) => {
                const others = review.statuses.filter((other) => other !== status);
                onChange({ ...review, statuses: isChecked ? [...others, status] : others });
              }}
            >
              <bdi translate="no">{status}</bdi>
            </Choice>
          ))}
        </ul>
      </fieldset>
    </div>
  );
}

function Choice({
  checked,
  onChange,
  children,
}: {
  readonly checked: boolean;
  readonly onChange: (isChecked: boolean) => void;
  readonly children: ReactNode;
}) {
  return (
    <li>
      <label className="flex min-h-11 items-center gap-3 rounded-lg px-2 hover:bg-wash md:min-h-9">
        <input
          type="checkbox"
          checked={checked}
          onChange={(event) => onChange(event.target.checked)}
          className="size-4.5 shrink-0 accent-ink"
        />
        <span className="min-w-0 wrap-anywhere">{children}</span>
      </label>
    </li>
  );
}
