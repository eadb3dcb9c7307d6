import { cx, previewItem } from "@kodama/ui";
import { pathOf, useWidth } from "@kodama/ui/browser";
import type { MouseEvent } from "react";
import { type Selection, withContext } from "../listdetail/selection";
import type { Hit, HitGroup } from "./results";
import { SearchHit, ThreadHeading } from "./SearchHit";

interface Props {
  readonly groups: readonly HitGroup[];
  readonly query: string;
  readonly selection: Selection<Hit>;
  readonly tabStop: Hit | undefined;
  /** The row that Enter and Down in the field go to. */
  readonly target: Hit | undefined;
}

/** The rows of search results. The replies of a thread are indented below its first message. */
export function HitList({ groups, query, selection, tabStop, target }: Props) {
  // On a phone, the conversation would cover the results.
  const opensTarget = useWidth() !== "narrow";
  const onClick = (event: MouseEvent, hit: Hit) => {
    if (!(event.metaKey || event.ctrlKey || event.shiftKey || event.altKey)) {
      event.preventDefault();
      selection.select(hit);
    }
  };
  return (
    <ul className="-mx-2.5">
      {groups.map(({ key, root, hits }) => (
        <li key={key}>
          {root && <ThreadHeading root={root} />}
          {hits.map((hit, index) => (
            <div
              key={hit.key}
              className={cx((root || index > 0) && "ms-4 border-s border-line-strong ps-1")}
            >
              <a
                {...(hit === target && previewItem(opensTarget))}
                id={`row-${hit.key}`}
                data-row
                href={pathOf(withContext(hit.to))}
                aria-current={hit === selection.selected || undefined}
                tabIndex={hit === tabStop ? 0 : -1}
                draggable={false}
                onClick={(event) => onClick(event, hit)}
                className={cx(
                  "flex flex-col gap-1 rounded-xl px-2.5 py-2 -outline-offset-2",
                  hit === selection.selected ? "bg-press" : "hover:bg-wash",
                )}
              >
                <SearchHit
                  message={hit.message}
                  file={hit.file}
                  context={hit.context}
                  query={query}
                />
              </a>
            </div>
          ))}
        </li>
      ))}
    </ul>
  );
}
