import type { RoomEvent } from "@kodama/client";
import { Avatar } from "@kodama/ui";
import { isolateName, Sentence, useDates, useT } from "@kodama/ui/i18n";
import { useName } from "../../chat/store/names";

/** A system line for a join, leave or rename event. */
export function EventLine({ events }: { readonly events: readonly RoomEvent[] }) {
  const [event, next] = events;
  const dates = useDates();
  if (!event) {
    return null;
  }
  return (
    <p
      title={dates.full(new Date(event.timestamp))}
      className="flex items-center gap-2 py-1.5 pe-2 ps-4 text-fine leading-5 text-ink-faint max-md:ps-3.5"
    >
      <EventAvatar userId={event.userId} />
      {next ? (
        <GroupedEvents event={event} count={events.length - 1} />
      ) : (
        <SingleEvent event={event} />
      )}
    </p>
  );
}

function EventAvatar({ userId }: { readonly userId: string }) {
  return <Avatar id={userId} name={useName(userId)} size="tiny" className="me-2.5" />;
}

function SingleEvent({ event }: { readonly event: RoomEvent }) {
  const t = useT();
  const name = isolateName(useName(event.userId));
  const other = isolateName(useName(event.byUserId ?? event.userId));
  switch (event.kind) {
    case "joined":
      return event.byUserId === undefined ? (
        <Sentence text={t("event.joined", { name })} />
      ) : (
        <Sentence text={t("event.added", { name, other })} />
      );
    case "left":
      return event.byUserId === undefined ? (
        <Sentence text={t("event.left", { name })} />
      ) : (
        <Sentence text={t("event.removed", { name, other })} />
      );
    case "renamed":
      return <Sentence text={t("event.renamed", { name, room: isolateName(event.name ?? "") })} />;
  }
}

/** Summarizes a run of identical events as the first user and a count. */
function GroupedEvents({ event, count }: { readonly event: RoomEvent; readonly count: number }) {
  const t = useT();
  const name = isolateName(useName(event.userId));
  return (
    <Sentence
      text={t(event.kind === "left" ? "event.left.several" : "event.joined.several", {
        name,
        count,
      })}
    />
  );
}
