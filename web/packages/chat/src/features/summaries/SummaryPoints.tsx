import type { Room, SummaryPoint } from "@kodama/client";
import { Button, Link } from "@kodama/ui";
import type { RoomRoute } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useCachedMessage } from "../../chat/store/useCachedMessage";
import { useOfferedActions } from "../messages/useOfferedActions";

const KINDS = ["point", "decision", "action"] as const;

/** The points by kind. Their text is a model's, so it is never parsed or linked. */
export function SummaryPoints({
  room,
  threadSeq,
  points,
  onGo,
}: {
  readonly room: Room;
  readonly threadSeq: number | undefined;
  readonly points: readonly SummaryPoint[];
  /** Called after the user has followed a link. */
  readonly onGo: () => void;
}) {
  const t = useT();
  const groups = KINDS.map((kind) => ({ kind, items: points.filter((one) => one.kind === kind) }));
  // Messages are numbered like footnotes.
  const cited = [...new Set(groups.flatMap(({ items }) => items.flatMap(({ seqs }) => seqs)))];
  const routeTo = (seq: number): RoomRoute => ({
    page: "room",
    roomId: room.roomId,
    seq,
    ...(threadSeq !== undefined && { panel: "thread", root: threadSeq }),
  });
  return groups
    .filter(({ items }) => items.length > 0)
    .map(({ kind, items }) => (
      <section key={kind} aria-label={t(`summarize.kind.${kind}`)}>
        <h3 className="font-semibold">{t(`summarize.kind.${kind}`)}</h3>
        <ul className="list-disc ps-5 marker:text-ink-faint">
          {items.map(({ text, seqs }) => (
            <li key={`${seqs} ${text}`} className="pt-1.5">
              <p dir="auto" className="wrap-anywhere">
                {text}
              </p>
              <div className="flex flex-wrap items-center gap-1.5 pt-1">
                {seqs.map((seq) => (
                  <Link
                    key={seq}
                    to={routeTo(seq)}
                    onClick={onGo}
                    aria-label={t("summarize.source", { number: cited.indexOf(seq) + 1 })}
                    title={t("summarize.source", { number: cited.indexOf(seq) + 1 })}
                    className="tabular inline-flex h-6 min-w-7 items-center justify-center rounded-full bg-hover px-2 text-fine font-semibold text-moss-text hover:underline max-md:h-9 max-md:min-w-11"
                  >
                    {cited.indexOf(seq) + 1}
                  </Link>
                ))}
                {kind === "action" && seqs[0] !== undefined && (
                  <MakeTask room={room} seq={seqs[0]} />
                )}
              </div>
            </li>
          ))}
        </ul>
      </section>
    ));
}

/** The message menu's "Make a task", if the menu has it. */
function MakeTask({ room, seq }: { readonly room: Room; readonly seq: number }) {
  const t = useT();
  const actionsOf = useOfferedActions(room, undefined);
  const message = useCachedMessage(room.roomId, seq);
  const action =
    message &&
    message.messageType !== "deleted" &&
    actionsOf(message).find(({ name }) => name === "request");
  return (
    action && (
      <Button size="small" className="ms-auto" onClick={action.run}>
        {t("request.make.task")}
      </Button>
    )
  );
}
