import {
  cx,
  FORMAT_SHORTCUTS,
  type FormatShortcut,
  IS_APPLE,
  isComposing,
  keyComboOf,
  lazyComponent,
} from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import type { Node } from "prosemirror-model";
import type { EditorState } from "prosemirror-state";
import {
  type KeyboardEvent,
  type RefObject,
  Suspense,
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { createPortal } from "react-dom";
import { FIELD_CLASS, type FieldProps } from "../field";
import { InputNotice } from "../InputNotice";
import { toggleFormat } from "./editing/formats";
import { linkAt } from "./editing/links";
import { LinkBar } from "./LinkBar";
import { MarkdownEditor, type PasteNotice } from "./MarkdownEditor";

const FormatToolbar = lazyComponent(() => import("./FormatToolbar"));

export interface RichFieldProps extends FieldProps {
  readonly isNote: boolean;
  readonly hasToolbar: boolean;
  /** Where the toolbar and notices go. */
  readonly toolsContainer: RefObject<HTMLElement | null>;
  /** The selection of the text area that the editor replaces, as offsets in the Markdown. */
  readonly initialSelection: () => readonly [number, number] | undefined;
}

/** The rich text editor, which draws over a message's Markdown what its recipients will see. */
export default function RichField(props: RichFieldProps) {
  const { fieldRef, text, names, attributes, hasToolbar, toolsContainer } = props;
  const { placeholder, readOnly, "data-autofocus": isAutofocused, ...aria } = attributes;
  const t = useT();
  const element = useRef<HTMLDivElement>(null);
  const current = useRef<MarkdownEditor>(null);
  const latest = useRef(props);
  latest.current = props;
  const [, setState] = useState<EditorState>();
  const editor = current.current;
  const state = editor?.view.state;
  const [pasted, setPasted] = useState<{ readonly notice: PasteNotice; readonly doc: Node }>();
  const notice = pasted?.doc === state?.doc ? pasted?.notice : undefined;
  const [isLinking, setLinking] = useState(false);

  useLayoutEffect(() => {
    if (current.current) {
      return; // Suspense has shown the field again.
    }
    const editor: MarkdownEditor = new MarkdownEditor(
      element.current as HTMLElement,
      latest.current.text,
      {
        isNote: latest.current.isNote,
        names: () => latest.current.names,
        onChange: (markdown) => latest.current.onChange(markdown),
        onUpdate(next, isTyped) {
          setState(next);
          latest.current.onCaretChange(isTyped);
        },
        onPaste: (notice) => setPasted({ notice, doc: editor.view.state.doc }),
      },
    );
    current.current = editor;
    const selection = latest.current.initialSelection();
    if (selection) {
      editor.select(...selection);
    }
    // An empty editor shows nothing of its state, so a room opens without a second render.
    if (latest.current.text !== "" || latest.current.hasToolbar) {
      setState(editor.view.state);
    }
  }, []);
  // This runs after the element has left the page. Earlier, it would force a layout.
  useEffect(
    () => () => {
      current.current?.destroy();
      current.current = null;
    },
    [],
  );
  useImperativeHandle(fieldRef, () => current.current as MarkdownEditor, []);
  useLayoutEffect(() => current.current?.setText(text), [text]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: chips show the names
  useLayoutEffect(() => current.current?.refresh(), [names]);
  useLayoutEffect(() => current.current?.setEditable(!readOnly), [readOnly]);

  const link = state && linkAt(state);
  const format = (name: FormatShortcut | "checklist") =>
    name === "link" ? setLinking(true) : current.current?.run(toggleFormat(name));
  const onKeyDown = (event: KeyboardEvent) => {
    const name = formatShortcutOf(event);
    const now = name && current.current?.readState();
    // Without a selection or a link, Ctrl+K opens the command palette.
    if (now && (name !== "link" || !now.selection.empty || linkAt(now))) {
      event.preventDefault();
      event.stopPropagation();
      format(name);
    }
  };
  const isEmpty = state
    ? state.doc.childCount === 1 && state.doc.child(0).childCount === 0
    : text === "";

  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: a text area cannot show formatting */}
      <div
        {...aria}
        ref={element}
        role="textbox"
        tabIndex={0}
        aria-multiline
        aria-autocomplete="list"
        aria-readonly={readOnly}
        aria-placeholder={placeholder}
        data-message-input
        data-empty={isEmpty || undefined}
        data-autofocus={isAutofocused}
        dir={isEmpty ? undefined : textDirection(text)}
        lang={/[\p{sc=Hira}\p{sc=Kana}]/u.test(text) ? "ja" : undefined}
        autoCapitalize="sentences"
        onKeyDownCapture={onKeyDown}
        className={cx(FIELD_CLASS, "rich-text")}
      />
      {editor &&
        state &&
        toolsContainer.current &&
        createPortal(
          <>
            {notice && (
              <InputNotice
                text={t(notice.pasteAgain ? "composer.formatted" : "composer.paste.tooComplex")}
                action={notice.kind === "asCode" ? t("composer.asCode") : t("composer.asText")}
                onAction={notice.pasteAgain}
              />
            )}
            {(isLinking || link) && (
              <LinkBar
                editor={editor}
                href={link?.href}
                isEditing={isLinking}
                onEditingChange={setLinking}
              />
            )}
            <Suspense>
              {hasToolbar && <FormatToolbar editor={editor} state={state} onFormat={format} />}
            </Suspense>
          </>,
          toolsContainer.current,
        )}
    </>
  );
}

function formatShortcutOf(event: KeyboardEvent): FormatShortcut | undefined {
  // On a Mac, Ctrl+B and Ctrl+E move the caret. AltGr reports Ctrl and Alt.
  if (
    !(IS_APPLE ? event.metaKey : event.ctrlKey) ||
    event.altKey ||
    isComposing(event.nativeEvent)
  ) {
    return undefined;
  }
  const { code, key, shiftKey } = event;
  // Shift and a digit types a symbol that depends on the layout. Mod+/ is another shortcut.
  const press =
    shiftKey && code.startsWith("Digit") && key !== "/"
      ? `Mod+Shift+${code.at(-1)}`
      : keyComboOf(event.nativeEvent);
  return (Object.keys(FORMAT_SHORTCUTS) as FormatShortcut[]).find(
    (name) => FORMAT_SHORTCUTS[name] === press,
  );
}
