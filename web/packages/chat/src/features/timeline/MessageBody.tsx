import type { Mention } from "@kodama/client";
import { cx } from "@kodama/ui";
import type { Language } from "@kodama/ui/i18n";
import { useMentionedUsers } from "../../content/useMentionedUsers";
import { Markdown } from "../../markdown/Markdown";
import { useParser } from "../../markdown/parse";
import { useBubbleSizer } from "./bubbleSizer";

/** The rendered text of a message. */
export function MessageBody({
  id,
  content,
  mentions,
  onCheck,
  collapsible,
  isNote,
  language,
  className,
}: {
  readonly id: string;
  readonly content: string;
  readonly mentions?: readonly Mention[] | undefined;
  /** Called with the new text when the user ticks a checklist item. */
  readonly onCheck?: ((content: string) => void) | undefined;
  readonly collapsible?: boolean;
  readonly isNote?: boolean | undefined;
  /** Set for a translation. */
  readonly language?: Language | undefined;
  readonly className: string;
}) {
  useMentionedUsers(mentions);
  const bubble = useBubbleSizer(content, useParser());
  return (
    <div
      ref={isNote ? undefined : bubble}
      id={id}
      data-prose
      className={cx("min-w-0 text-body text-pretty wrap-anywhere text-ink", className)}
    >
      <Markdown
        source={content}
        mentions={mentions}
        onCheck={onCheck}
        collapsible={collapsible}
        isNote={isNote}
        language={language}
      />
    </div>
  );
}
