import { direction, FORMAT_SHORTCUTS, type FormatShortcut, IS_APPLE } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import * as Toolbar from "@radix-ui/react-toolbar";
import {
  BetweenVerticalStart,
  Bold,
  Code,
  Columns2,
  Italic,
  Link2,
  List,
  ListOrdered,
  ListTodo,
  Rows2,
  SquareCode,
  Strikethrough,
  TextQuote,
} from "lucide-react";
import type { EditorState } from "prosemirror-state";
import type { ComponentProps } from "react";
import { hasFormat } from "./editing/formats";
import { addColumn, cellAt, deleteColumn, deleteRow } from "./editing/tables";
import type { MarkdownEditor } from "./MarkdownEditor";

const FORMATS = [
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

const TABLE_ACTIONS = [
  ["format.table.addColumn", BetweenVerticalStart, addColumn],
  ["format.table.deleteColumn", Columns2, deleteColumn],
  ["format.table.deleteRow", Rows2, deleteRow],
] as const;

/** The formatting buttons. The toolbar is one tab stop, with arrow keys inside. */
export default function FormatToolbar({
  editor,
  state,
  onFormat,
}: {
  readonly editor: MarkdownEditor;
  readonly state: EditorState;
  readonly onFormat: (format: FormatShortcut | "checklist") => void;
}) {
  const t = useT();
  return (
    <Toolbar.Root
      dir={direction()}
      aria-label={t("composer.format")}
      className="mx-2 flex flex-wrap border-t border-line py-1"
    >
      {FORMATS.map(([format, Icon]) => {
        const label = t(`format.${format}`);
        const keys = format === "checklist" ? undefined : FORMAT_SHORTCUTS[format];
        return (
          <ToolbarButton
            key={format}
            aria-label={label}
            aria-pressed={format === "link" ? undefined : hasFormat(state, format)}
            aria-keyshortcuts={keys?.replace("Mod", IS_APPLE ? "Meta" : "Control")}
            title={keys ? `${label} (${keys.replace("Mod", IS_APPLE ? "⌘" : "Ctrl")})` : label}
            onClick={() => onFormat(format)}
          >
            <Icon size={16} aria-hidden="true" />
          </ToolbarButton>
        );
      })}
      {cellAt(state) &&
        TABLE_ACTIONS.map(([label, Icon, command]) => (
          <ToolbarButton
            key={label}
            aria-label={t(label)}
            title={t(label)}
            onClick={() => editor.run(command)}
          >
            <Icon
              size={16}
              aria-hidden="true"
              className={command === addColumn ? undefined : "text-danger"}
            />
          </ToolbarButton>
        ))}
    </Toolbar.Root>
  );
}

function ToolbarButton(props: ComponentProps<typeof Toolbar.Button>) {
  return (
    <Toolbar.Button
      {...props}
      // Keeps the selection visible and the on-screen keyboard open.
      onMouseDown={(event) => event.preventDefault()}
      className="flex h-11 max-w-11 min-w-6.5 flex-1 items-center justify-center rounded-lg text-ink-soft hover:bg-hover hover:text-ink aria-pressed:bg-press aria-pressed:text-ink md:h-8 md:max-w-8"
    />
  );
}
