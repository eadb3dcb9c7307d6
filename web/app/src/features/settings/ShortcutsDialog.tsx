import { useCommandContext } from "@kodama/chat/commands";
import {
  Dialog,
  DialogBody,
  FORMAT_SHORTCUTS,
  type FormatShortcut,
  SHORTCUTS,
  type Shortcut,
} from "@kodama/ui";
import { usePreferences } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { KeyCombo } from "../../commands/KeyCombo";

/** Lists the keyboard shortcuts and the built-in slash commands. Pairs that differ only in direction share a line. */
export default function ShortcutsDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const writing = usePreferences(({ enterSends }) => (enterSends ? "enterSends" : "enterBreaks"));
  return (
    <Dialog open onClose={onClose} title={t("keys.title")}>
      <DialogBody isText>
        <ShortcutRows of={["always", "whileEmpty", writing]} />
        <h3 className="pt-1 text-fine font-semibold text-ink-soft">{t("keys.onMessage")}</h3>
        <ShortcutRows of={["onMessage"]} />
        <h3 className="pt-1 text-fine font-semibold text-ink-soft">{t("inbox.title")}</h3>
        <ShortcutRows of={["inList"]} />
        <h3 className="pt-1 text-fine font-semibold text-ink-soft">{t("composer.format")}</h3>
        <Rows
          lines={Object.entries(FORMAT_SHORTCUTS).map(([name, press]) => [
            t(`format.${name as FormatShortcut}`),
            [press],
          ])}
        />
        <SlashCommandRows />
      </DialogBody>
    </Dialog>
  );
}

function SlashCommandRows() {
  const { load, t } = useCommandContext();
  const commands = useLoad(() => load(), [load], { refresh: false }).value;
  return (
    commands && (
      <>
        <h3 className="pt-1 text-fine font-semibold text-ink-soft">{t("commands.title")}</h3>
        <Rows
          lines={commands.flatMap(({ title, slash }) =>
            slash ? [[title(t), [`/${slash.names[0]}`]] as const] : [],
          )}
        />
      </>
    )
  );
}

function ShortcutRows({ of }: { readonly of: readonly Shortcut["when"][] }) {
  const t = useT();
  const lines = new Map<Shortcut["label"], string[]>();
  for (const { label, keys, when } of SHORTCUTS) {
    if (of.includes(when)) {
      lines.set(label, [...(lines.get(label) ?? []), ...keys]);
    }
  }
  return <Rows lines={[...lines].map(([label, presses]) => [t(label), presses])} />;
}

function Rows({ lines }: { readonly lines: readonly (readonly [string, readonly string[]])[] }) {
  return (
    <dl className="divide-y divide-line pb-3">
      {lines.map(([label, presses]) => (
        <div key={label} className="flex min-h-11 items-center justify-between gap-4 py-2">
          <dt>{label}</dt>
          <dd className="flex max-w-3/5 shrink-0 flex-wrap justify-end gap-3">
            {presses.map((press) => (
              <KeyCombo key={press} press={press} />
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
