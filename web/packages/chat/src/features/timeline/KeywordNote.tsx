import type { Message } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { keywordRanges } from "@kodama/ui/text";
import { fileNames, forwardedText, ownText, pollOptions } from "../../content/parts";
import { excerptOf } from "../../markdown/excerpt";
import { parseInline, plainText, useParser } from "../../markdown/parse";
import { markedRanges } from "../../markdown/TextRun";
import type { Inline } from "../../markdown/tree";

/** Names the matched keywords that have no visible mark, such as those in code, files or collapsed text. */
export default function KeywordNote({
  message,
  keywords,
}: {
  readonly message: Message;
  readonly keywords: readonly string[];
}) {
  const t = useT();
  useParser();
  const own = ownText(message);
  const texts = [own, forwardedText(message), ...pollOptions(message)].map((text) =>
    plainText(text),
  );
  const all = [...texts, ...fileNames(message, message.forwarded)].join(" · ");
  const visible = parseInline(excerptOf(own) ?? own, message.mentions ?? [])
    .flatMap(runsOf)
    .join(" · ");
  const matches = new Set(keywordRanges(all, keywords).map(([from, to]) => all.slice(from, to)));
  const words = [...matches]
    .filter((word) => markedRanges(visible, [word]).length === 0)
    .join(", ");
  return (
    words !== "" && (
      <p className="text-xs wrap-anywhere text-ink-soft">{t("message.keywords", { words })}</p>
    )
  );
}

function runsOf(node: Inline): readonly string[] {
  return node.kind === "text"
    ? [node.text]
    : "children" in node
      ? node.children.flatMap(runsOf)
      : [];
}
