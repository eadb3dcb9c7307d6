import type { Mention } from "@kodama/client";
import { Markdown } from "../../markdown/Markdown";
import { useReader } from "../../markdown/parse";
import { cx } from "../../ui/classes";
import { useMentioned } from "../messages/preview";
import { useHug } from "./bubbleSizer";

/** What somebody wrote. */
export function Body({
  id,
  content,
  mentions,
  className,
}: {
  readonly id: string;
  readonly content: string;
  readonly mentions?: readonly Mention[] | undefined;
  readonly className: string;
}) {
  useMentioned(mentions);
  return (
    <div
      ref={useHug(content, useReader())}
      id={id}
      data-prose
      className={cx("min-w-0 text-body text-pretty wrap-anywhere text-ink", className)}
    >
      <Markdown source={content} mentions={mentions} />
    </div>
  );
}
