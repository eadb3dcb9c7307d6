import type { Message, NoteVersion } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { LoadMore, usePages } from "@kodama/ui/requests";
import { ChevronDown } from "lucide-react";
import { useCallback, useState } from "react";
import { useChat } from "../../chat/context";
import { useName } from "../../chat/store/names";
import { Markdown } from "../../markdown/Markdown";

/** The versions of a note, newest first. Each expands to its text. */
export function NoteVersions({
  note: { roomId, seq, rev, content },
  onRestore,
}: {
  readonly note: Message;
  readonly onRestore: ((content: string) => void) | undefined;
}) {
  const t = useT();
  const { api } = useChat().client;
  const pages = usePages(
    // biome-ignore lint/correctness/useExhaustiveDependencies: a new revision can be a new version
    useCallback(
      async (cursor: string | undefined, signal: AbortSignal) => {
        const page = await api.listNoteVersions(roomId, seq, { cursor }, { signal });
        return { items: page.versions, nextCursor: page.nextCursor };
      },
      [api, roomId, seq, rev],
    ),
  );
  return (
    <>
      <ol aria-label={t("note.versions")} className="divide-y divide-line">
        {pages.items.map((version) => (
          <Version
            key={version.rev}
            version={version}
            onRestore={version.content === content ? undefined : onRestore}
          />
        ))}
      </ol>
      <LoadMore pages={pages} />
    </>
  );
}

function Version({
  version: { editorId, editedAt, content },
  onRestore,
}: {
  readonly version: NoteVersion;
  readonly onRestore: ((content: string) => void) | undefined;
}) {
  const t = useT();
  const dates = useDates();
  const name = useName(editorId);
  const [isOpen, setOpen] = useState(false);
  return (
    <li>
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        className="group flex min-h-11 w-full items-center gap-2 text-start text-sm hover:bg-wash"
      >
        <bdi translate="no" className="min-w-0 flex-1 truncate font-semibold">
          {name}
        </bdi>
        <time dateTime={editedAt} className="tabular text-fine text-ink-faint">
          {dates.dateTime(new Date(editedAt))}
        </time>
        <ChevronDown size={16} aria-hidden="true" className="group-aria-expanded:rotate-180" />
      </button>
      {isOpen && (
        <div className="pb-3">
          {onRestore && (
            <Button size="small" onClick={() => onRestore(content)} className="mb-2">
              {t("note.restore")}
            </Button>
          )}
          <div data-prose>
            <Markdown source={content} isNote collapsible={false} />
          </div>
        </div>
      )}
    </li>
  );
}
