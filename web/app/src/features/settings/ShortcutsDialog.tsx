import { usePreferences } from "../../browser/preferences";
import { useT } from "../../i18n/i18n";
import { Dialog, DialogBody } from "../../ui/Dialog";
import {
  FORMAT_SHORTCUTS,
  type FormatShortcut,
  IS_APPLE,
  SHORTCUTS,
  type Shortcut,
} from "../../ui/shortcuts";

const KEY_LABELS: Readonly<Record<string, string>> = {
  Mod: IS_APPLE ? "⌘" : "Ctrl",
  Alt: IS_APPLE ? "⌥" : "Alt",
  Shift: IS_APPLE ? "⇧" : "Shift",
  ArrowUp: "↑",
  ArrowDown: "↓",
  Escape: "Esc",
};

/** Lists the keyboard shortcuts. Pairs that differ only in direction share a line. */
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
        <ShortcutRows of={["inInbox"]} />
        <h3 className="pt-1 text-fine font-semibold text-ink-soft">{t("composer.format")}</h3>
        <Rows
          lines={Object.entries(FORMAT_SHORTCUTS).map(([name, press]) => [
            t(`format.${name as FormatShortcut}`),
            [press],
          ])}
        />
      </DialogBody>
    </Dialog>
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

function KeyCombo({ press }: { readonly press: string }) {
  return (
    <span dir="ltr" className="flex gap-1">
      {press.split("+").map((key) => (
        <kbd
          key={key}
          translate="no"
          className="min-w-7 rounded-md border border-edge border-b-2 px-1.5 py-0.5 text-center font-sans text-xs font-semibold text-ink-soft"
        >
          {KEY_LABELS[key] ?? key}
        </kbd>
      ))}
    </span>
  );
}
