import { Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useId } from "react";
import { RequestRow } from "../listdetail/RequestRow";
import { RowList } from "../listdetail/RowList";
import { focusList, type Selection } from "../listdetail/selection";
import { EntryRow } from "./EntryRow";
import { type Entry, GROUPS, type Group, isUnread } from "./entries";
import type { InboxActions } from "./useActions";
import type { Filter } from "./useEntries";
import type { Rows } from "./useRows";

const GROUP_TITLES = {
  requests: "requests.owed",
  directs: "sidebar.directs",
  mentions: "inbox.mentions",
  threads: "inbox.threads",
  channels: "sidebar.channels",
} as const;

const HEADER_ACTION =
  "flex h-full shrink-0 items-center rounded-lg px-2.5 font-medium text-ink-soft -outline-offset-2 hover:bg-hover hover:text-ink md:h-7";

interface Props {
  readonly filter: Filter;
  readonly rows: Rows;
  readonly selection: Selection<Entry>;
  readonly actions: InboxActions;
}

/** The rows of the inbox by group. The Mentions and Threads filters have one group, without a header. */
export function InboxList(props: Props) {
  return GROUPS.map((group) => {
    const entries = props.rows.entries.filter((entry) => entry.group === group);
    return (
      entries.length > 0 && <GroupSection key={group} {...props} group={group} entries={entries} />
    );
  });
}

function GroupSection({
  filter,
  rows,
  selection,
  actions,
  group,
  entries,
}: Props & { readonly group: Group; readonly entries: readonly Entry[] }) {
  const t = useT();
  const id = useId();
  const title = t(GROUP_TITLES[group]);
  const count = group === "requests" ? entries.length : entries.filter(isUnread).length;
  const clear = () => {
    focusList(); // The button is about to be removed.
    rows.point(undefined);
    actions.clear(entries);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: these are rows, not form fields
    <div
      role="group"
      aria-label={title}
      onPointerMove={() => rows.point(group)}
      onPointerLeave={() => rows.point(undefined)}
    >
      {filter === "all" && (
        <div className="sticky top-0 z-1 flex h-10 items-center gap-2 bg-paper pe-2 ps-4 text-xs md:h-8">
          <h2 id={id} className="flex min-w-0 flex-1 gap-1.5 font-semibold text-ink-soft">
            <span className="truncate">{title}</span>
            {count > 0 && <span className="tabular text-ink">{count}</span>}
          </h2>
          {group === "requests" ? (
            <Link to={{ page: "later", filter: "tasks" }} className={HEADER_ACTION}>
              {t("requests.all")}
            </Link>
          ) : (
            <button type="button" aria-describedby={id} onClick={clear} className={HEADER_ACTION}>
              {t(count > 0 ? "inbox.markRead" : "inbox.dismiss")}
            </button>
          )}
        </div>
      )}
      <RowList label={title} items={entries} selection={selection}>
        {(entry, isTabStop) =>
          entry.request ? (
            <RequestRow
              item={entry}
              message={entry.request}
              selection={selection}
              isTabStop={isTabStop}
              onComplete={() => actions.complete(entry)}
            />
          ) : (
            <EntryRow
              entry={entry}
              selection={selection}
              actions={actions}
              isTabStop={isTabStop}
              isClearable={filter === "all"}
            />
          )
        }
      </RowList>
    </div>
  );
}
