import { jobOf } from "@kodama/chat/users";
import type { User } from "@kodama/client";
import { cx } from "@kodama/ui";

/** The username and the job, which distinguish users with the same name. */
export function UserCaption({
  user,
  className,
}: {
  readonly user: User;
  readonly className: string;
}) {
  const job = jobOf(user);
  return (
    <span translate="no" className={cx("flex min-w-0 gap-1.5 text-ink-faint", className)}>
      <bdi
        className={cx("truncate", job !== "" && "max-w-1/2 shrink-0")}
      >{`@${user.username}`}</bdi>
      {job !== "" && (
        <bdi title={job} className="truncate text-ink-soft">
          {job}
        </bdi>
      )}
    </span>
  );
}
