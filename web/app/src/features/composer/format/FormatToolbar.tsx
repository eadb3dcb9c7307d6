import {
  Bold,
  Code,
  Italic,
  Link2,
  List,
  ListOrdered,
  ListTodo,
  SquareCode,
  Strikethrough,
  TextQuote,
} from "lucide-react";
import { Toolbar } from "radix-ui";
import type { RefObject } from "react";
import { useT } from "../../../i18n/i18n";
import { direction } from "../../../ui/direction";
import { FORMAT_SHORTCUTS, IS_APPLE } from "../../../ui/shortcuts";
import { applyFormat } from "./applyFormat";
import type { Format } from "./formats";

const BUTTONS = [
  ["bold", Bold],
  ["italic", Italic],
  ["strike", Strikethrough],
  ["link", Link2],
  ["bullets", List],
  ["numbers", ListOrdered],
  ["checklist", ListTodo],
  ["quote", TextQuote],
  ["code", Code],
  ["codeBlock", SquareCode],
] as const;

/** Buttons that write Markdown into the input. The toolbar is one tab stop, with arrow keys inside. */
export default function FormatToolbar({
  area,
}: {
  readonly area: RefObject<HTMLTextAreaElement | null>;
}) {
  const t = useT();
  const apply = (format: Format) => {
    if (area.current) {
      area.current.blur(); // Commits an IME composition, which the edit would otherwise replace.
      applyFormat(area.current, format);
    }
  };
  return (
    <Toolbar.Root
      dir={direction()}
      aria-label={t("composer.format")}
      className="mx-2 flex flex-wrap border-t border-line py-1"
    >
      {BUTTONS.map(([format, Icon]) => {
        const label = t(`format.${format}`);
        const keys = format === "checklist" ? undefined : FORMAT_SHORTCUTS[format];
        return (
          <Toolbar.Button
            key={format}
            aria-label={label}
            aria-keyshortcuts={keys?.replace("Mod", IS_APPLE ? "Meta" : "Control")}
            title={keys ? `${label} (${keys.replace("Mod", IS_APPLE ? "⌘" : "Ctrl")})` : label}
            // Keeps the selection visible and the on-screen keyboard open.
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => apply(format)}
            className="flex h-11 max-w-11 min-w-6.5 flex-1 items-center justify-center rounded-lg text-ink-soft hover:bg-hover hover:text-ink md:h-8 md:max-w-8"
          >
            <Icon size={16} aria-hidden="true" />
          </Toolbar.Button>
        );
      })}
    </Toolbar.Root>
  );
}
