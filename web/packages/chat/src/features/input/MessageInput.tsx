import type { Room } from "@kodama/client";
import { cx, IconButton, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Type } from "lucide-react";
import {
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  Suspense,
  type SyntheticEvent,
  useId,
  useRef,
  useState,
} from "react";
import { EmojiButton } from "./EmojiButton";
import { useEnterSends } from "./enterKey";
import type { Field, FieldAttributes } from "./field";
import { InputNotice } from "./InputNotice";
import { useEditor, useToolbar } from "./mode";
import { useNames } from "./names";
import { PlainField } from "./plain/PlainField";
import type { SuggestedCommands } from "./suggestions/commands";
import { replaceShortcode } from "./suggestions/replaceShortcode";
import type { Suggestions } from "./suggestions/useSuggestions";
import { useToken } from "./suggestions/useToken";
import { useHandover } from "./useHandover";
import { useInputKeys } from "./useInputKeys";
import { usePasteCheck } from "./usePasteCheck";

const SuggestionList = lazyComponent(() => import("./suggestions/SuggestionList"));

/** A note is taller, and has its buttons below the text. */
const NOTE_LAYOUT =
  "flex-wrap *:data-message-input:max-h-[55dvh] *:data-message-input:min-h-40 *:data-message-input:basis-full *:data-message-input:pe-2";

interface MessageInputProps extends FieldAttributes {
  /** The room whose members are suggested first. */
  readonly room: Room | undefined;
  readonly field: RefObject<Field | null>;
  /** Markdown. */
  readonly text: string;
  /** The slash commands to suggest. */
  readonly commands?: SuggestedCommands | undefined;
  /** Whether only Ctrl+Enter submits, as in a dialog. */
  readonly isInForm?: boolean;
  /** Whether the text is a shared note, which is longer and can have headings. */
  readonly isNote?: boolean;
  readonly onChange: (text: string) => void;
  /** Receives whether Enter continues the block at the caret. */
  readonly onBlockChange?: (isInBlock: boolean) => void;
  readonly onSubmit: () => void;
  /** Absent if the message cannot have new files. */
  readonly onAttach?: (files: readonly File[]) => void;
  /** Receives the keys that the IME, the suggestions, the editor's blocks and sending do not use. */
  readonly onKeyDown?: (event: KeyboardEvent<HTMLElement>) => void;
  readonly onBlur?: () => void;
  readonly aboveSlot?: ReactNode;
  readonly beforeSlot?: ReactNode;
  readonly afterSlot?: ReactNode;
}

/**
 * The input for every kind of message. It has the rich text editor or a plain text area, and adds what
 * both need: suggestions, the emoji picker, sending by key, and the limits of a paste.
 */
export function MessageInput({
  room,
  field,
  text,
  commands,
  isInForm = false,
  isNote = false,
  onChange,
  onBlockChange,
  onSubmit,
  onAttach,
  onKeyDown,
  onBlur,
  aboveSlot,
  beforeSlot,
  afterSlot,
  ...attributes
}: MessageInputProps) {
  const t = useT();
  const enterSends = useEnterSends() && !isInForm;
  const [hasToolbar, toggleToolbar] = useToolbar();
  const { Editor, isPending, onTyping, onFocus } = useEditor(isNote ? text : "");
  const takeSelection = useHandover(field, text, Editor !== undefined);
  const [names, addName] = useNames(text);
  const { token, onCaretChange } = useToken(field, text);
  const listId = useId();
  const suggestions = useRef<Suggestions>(null);
  const [activeId, setActiveId] = useState<string>();
  const toolsContainer = useRef<HTMLDivElement>(null);
  const keys = useInputKeys({ enterSends, suggestions, onSubmit, onKeyDown, onTyping });
  const paste = usePasteCheck(text, attributes.readOnly ? () => undefined : onAttach, isNote);

  /** The handlers below are on the frame, because they must run before those of the editor. */
  const inField =
    <E extends SyntheticEvent>(handle: (event: E, field: Field) => void) =>
    (event: E) =>
      field.current?.element.contains(event.target as Node) && handle(event, field.current);

  const fieldProps = {
    fieldRef: field,
    text,
    names,
    onChange,
    onCaretChange: (isTyped: boolean) => {
      onCaretChange(isTyped);
      onBlockChange?.(!!field.current?.usesKey("Enter"));
    },
    attributes: {
      ...attributes,
      "aria-controls": activeId && listId,
      "aria-activedescendant": activeId,
      enterKeyHint: enterSends ? "send" : "enter",
    },
  } as const;

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the handlers are for the field inside
    <div
      data-handles-escape={activeId && ""}
      onKeyDownCapture={inField(keys.onKeyDown)}
      onPasteCapture={inField((event) => paste.check(event, event.clipboardData))}
      onDropCapture={inField((event) => paste.check(event, event.dataTransfer))}
      onInput={inField(({ nativeEvent }, current) => replaceShortcode(current, nativeEvent))}
      onCompositionStart={() => onTyping(true)}
      onCompositionEnd={inField((event, current) => {
        keys.onCompositionEnd(event);
        onTyping(false);
        replaceShortcode(current, event.nativeEvent);
      })}
      onFocus={onFocus}
      onBlur={inField(() => onBlur?.())}
      className={cx(
        "relative rounded-2xl border bg-raise focus-within:border-ink",
        attributes["aria-invalid"] ? "border-danger" : "border-edge",
      )}
    >
      <Suspense>
        {token && (
          <SuggestionList
            suggestionsRef={suggestions}
            id={listId}
            room={room}
            field={field}
            token={token}
            commands={commands}
            onMention={addName}
            onActiveChange={setActiveId}
          />
        )}
      </Suspense>
      {aboveSlot}
      <div className={cx("flex items-end gap-1 p-1", isNote && NOTE_LAYOUT)}>
        {beforeSlot}
        {Editor ? (
          <Editor
            {...fieldProps}
            isNote={isNote}
            hasToolbar={hasToolbar}
            toolsContainer={toolsContainer}
            initialSelection={takeSelection}
          />
        ) : (
          <PlainField {...fieldProps} isProvisional={isPending} />
        )}
        <IconButton
          label={t("composer.format")}
          aria-pressed={hasToolbar}
          onClick={() => {
            field.current?.focus();
            toggleToolbar();
          }}
          // On a phone, the composer needs the space for text and has this action in its menu.
          className={cx("aria-pressed:bg-wash md:size-10", !!beforeSlot && "max-md:hidden")}
        >
          <Type size={18} aria-hidden="true" />
        </IconButton>
        <EmojiButton onChoose={(emoji) => field.current?.insert(emoji)} />
        {afterSlot}
      </div>
      {paste.notice && <InputNotice {...paste.notice} />}
      <div ref={toolsContainer} />
    </div>
  );
}
