import type { Message } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";

/** What a reported message shows besides its text. Nothing in it is a link or a control. */
export function ReportedParts({ message }: { readonly message: Message }) {
  const t = useT();
  const { forwarded, files = [], poll, confirmations, buttons, links, reactions } = message;
  const parts = [
    ["forwarded", forwarded && [forwarded.content]],
    ["files", [...files, ...(forwarded?.files ?? [])].map(({ name }) => name)],
    ["poll", poll?.options.map(({ text, count }) => `${text} (${count})`)],
    ["confirmations", confirmations && [String(confirmations.count)]],
    ["buttons", buttons?.map(({ label }) => label)],
    [
      "links",
      links?.flatMap(({ site, title, description, url }) => [site, title, description, url]),
    ],
    ["reactions", reactions?.map(({ reaction, count }) => `${reaction} (${count})`)],
  ] as const;
  return parts.map(
    ([part, lines]) =>
      !!lines?.length && (
        <dl key={part} className="mt-2">
          <dt className="text-fine text-ink-faint">{t(`reports.part.${part}`)}</dt>
          <dd dir={textDirection(lines.join("\n"))}>{lines.filter(Boolean).join("\n")}</dd>
        </dl>
      ),
  );
}
