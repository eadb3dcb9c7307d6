import type { Room } from "@kodama/client";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { useChatState } from "../../chat/context";
import { INCLUDED_MEMBERS } from "../../chat/store/members";
import { nameOf, useName } from "../../chat/store/names";
import { activityOf } from "../../chat/store/rooms";
import { usePreview } from "../../content/useSummary";

/** In larger rooms, previews do not load their author: every member's app would ask at once. */
const MAX_MEMBERS_FOR_AUTHOR_LOOKUP = INCLUDED_MEMBERS;

/** The time of the last message or, without one, of the room's creation. */
export function Time({ room }: { readonly room: Room }) {
  const dates = useDates();
  const today = useToday();
  const at = activityOf(room);
  return (
    at !== "" && (
      <time dateTime={at} className="tabular shrink-0 text-xs font-normal text-ink-faint">
        {dates.brief(new Date(at), today)}
      </time>
    )
  );
}

/** A preview of the last message. */
export function Preview({ room }: { readonly room: Room }) {
  const t = useT();
  const message = room.lastMessage;
  const text = usePreview(message);
  const Author = room.membersCount > MAX_MEMBERS_FOR_AUTHOR_LOOKUP ? KnownAuthor : FetchedAuthor;
  return (
    <span className="flex min-w-0 flex-1 text-fine leading-5 font-normal text-ink-soft">
      {message && room.roomType !== "direct" && <Author userId={message.userId} />}
      {message ? (
        <bdi className="truncate" dir={textDirection(message.content, text)}>
          {text}
        </bdi>
      ) : (
        room.lastSeq === 0 && <span className="truncate text-ink-faint">{t("sidebar.empty")}</span>
      )}
    </span>
  );
}

function FetchedAuthor({ userId }: { readonly userId: string }) {
  return <AuthorPrefix name={useName(userId)} />;
}

function KnownAuthor({ userId }: { readonly userId: string }) {
  return <AuthorPrefix name={useChatState((state) => nameOf(state, userId))} />;
}

/** Separate from the text, which is truncated in its own direction. */
function AuthorPrefix({ name }: { readonly name: string | undefined }) {
  const t = useT();
  return (
    name !== undefined && (
      <span className="max-w-2/3 shrink-0 truncate whitespace-pre">
        {t("sidebar.said", { name, text: "" })}
      </span>
    )
  );
}
