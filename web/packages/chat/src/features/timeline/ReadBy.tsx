import type { Member } from "@kodama/client";
import { Avatar, AvatarStack, Popover } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useChatState } from "../../chat/context";
import { nameOf } from "../../chat/store/names";
import { ProfileButton } from "../users/ProfileButton";
import { AccountBadge } from "../users/UserBadges";

/** The maximum number of readers listed by name. More are shown as a count. */
const MAX_NAMES = 2;

/** The avatars of the members who have read up to a message. Clicking them lists all names. */
export function ReadBy({ readers }: { readonly readers: readonly Member[] }) {
  const t = useT();
  // One string, so that the selector's result is stable.
  const names = useChatState((state) =>
    readers.map(({ userId, displayName }) => nameOf(state, userId) ?? displayName).join("\n"),
  ).split("\n");
  const [first, second] = names;
  const label =
    readers.length > MAX_NAMES || first === undefined
      ? t("message.seen.count", { count: readers.length })
      : second === undefined
        ? t("message.seen.one", { name: first })
        : t("message.seen.two", { first, second });
  return (
    <Popover
      trigger={
        <button
          type="button"
          title={label}
          className="relative -m-1 flex min-h-6 min-w-6 items-center justify-center rounded-full p-1 max-md:m-0 max-md:min-w-8 max-md:justify-end max-md:p-0"
        >
          <span className="sr-only">{label}</span>
          <AvatarStack users={readers} />
        </button>
      }
      label={t("message.seen")}
      className="quiet-scroll max-h-72 min-w-44 overflow-y-auto rounded-xl p-2 text-sm"
    >
      {() => (
        <>
          <h3 className="px-2 pt-0.5 pb-1.5 text-xs font-semibold text-ink-faint">
            {t("message.seen")}
          </h3>
          <ul>
            {readers.map(({ userId, displayName }, i) => (
              <li key={userId}>
                <ProfileButton
                  userId={userId}
                  className="flex min-h-8 w-full items-center gap-2 rounded-lg px-2 hover:bg-wash"
                >
                  <Avatar id={userId} name={displayName} size="tiny" />
                  <bdi translate="no">{names[i]}</bdi>
                  <AccountBadge userId={userId} />
                </ProfileButton>
              </li>
            ))}
          </ul>
        </>
      )}
    </Popover>
  );
}
