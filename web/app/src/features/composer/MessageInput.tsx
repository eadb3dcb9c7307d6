import type { Room } from "@kodama/client";
import { Type } from "lucide-react";
import {
  type ClipboardEvent,
  type ComponentProps,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  Suspense,
  useId,
  useRef,
  useState,
} from "react";
import { useT } from "../../i18n/i18n";
import { useParser } from "../../markdown/parse";
import { textDirection } from "../../text/textDirection";
import { IconButton } from "../../ui/Button";
import { cx } from "../../ui/classes";
import { lazyComponent } from "../../ui/lazy";
import { sanitizeText } from "../drafts/sanitize";
import type { SlashCommands } from "../integrations/bots/slashCommands";
import { ComposerEmoji } from "./ComposerEmoji";
import type { Paste } from "./clipboard/RichPaste";
import type { Draft } from "./content";
import { isNonImePress, shouldSend, useEnterSends } from "./enterKey";
import { useListContinuation } from "./format/continueList";
import { handleFormatKey, toggleToolbar, useToolbar } from "./format/controls";
import { insertText } from "./insertText";
import { isFilePaste, type PastedBlock, pastedBlockOf } from "./paste";
import { tokenAt } from "./token";
import { useAutoGrow } from "./useAutoGrow";
import { useShortcodeReplacement } from "./useShortcodeReplacement";
import type { Suggestions } from "./useSuggestions";

const ComposerSuggestions = lazyComponent(() => import("./ComposerSuggestions"));
const FormatToolbar = lazyComponent(() => import("./format/FormatToolbar"));
const RichPaste = lazyComponent(() => import("./clipboard/RichPaste"));
const PastedBlocks = lazyComponent(() => import("./PastedBlocks"));

interface MessageInputProps
  extends Omit<ComponentProps<"textarea">, "ref" | "onChange" | "onSubmit"> {
  readonly room: Room;
  readonly area: RefObject<HTMLTextAreaElement | null>;
  readonly draft: Draft;
  /** The slash commands to suggest. */
  readonly commands?: SlashCommands | undefined;
  readonly onChange: (draft: Draft) => void;
  readonly onSubmit: () => void;
  readonly onPasteFiles: (files: readonly File[]) => void;
  /** Receives the keys that the IME, the suggestion list and the Enter preference do not use. */
  readonly onKeyDown: (event: KeyboardEvent<HTMLTextAreaElement>) => void;
  readonly aboveSlot?: ReactNode;
  readonly beforeSlot?: ReactNode;
  readonly afterSlot?: ReactNode;
}

/**
 * The input for writing and for editing a message, with suggestions, the emoji picker, and paste and
 * IME handling. Other properties are passed to the text area.
 */
export function MessageInput({
  room,
  area,
  draft: { text, blocks },
  commands,
  onChange,
  onSubmit,
  onPasteFiles,
  onKeyDown,
  aboveSlot,
  beforeSlot,
  afterSlot,
  ...rest
}: MessageInputProps) {
  const t = useT();
  const enterSends = useEnterSends();
  // Zero until the user types, so that opening a draft or an edit suggests and replaces nothing.
  const [caret, setCaret] = useState(0);
  const compositionEndedAt = useRef(Number.NEGATIVE_INFINITY);
  const lastKeyCode = useRef("");
  const listId = useId();
  const suggestions = useRef<Suggestions>(null);
  const [activeId, setActiveId] = useState<string>();
  const [paste, setPaste] = useState<Paste>();
  const hasToolbar = useToolbar();
  useParser(); // Finding the token needs the parser for text with code or URLs.
  const token = tokenAt(text, caret);
  useShortcodeReplacement(area, text);
  useAutoGrow(area, text);
  useListContinuation(area);

  const handleKey = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    lastKeyCode.current = event.code;
    if (!isNonImePress(event.nativeEvent, compositionEndedAt.current)) {
      return;
    }
    if (suggestions.current?.press(event) || handleFormatKey(event)) {
      event.preventDefault();
      event.stopPropagation();
    } else if (shouldSend(event.nativeEvent, compositionEndedAt.current, enterSends)) {
      event.preventDefault();
      onSubmit();
    } else {
      onKeyDown(event);
    }
  };

  const insertHere = (added: string) => {
    if (area.current) {
      insertText(area.current, added, area.current.selectionStart, area.current.selectionEnd);
    }
  };

  const onPaste = (event: ClipboardEvent) => {
    if (rest.readOnly) {
      return;
    }
    const { clipboardData } = event;
    const pasted = clipboardData.getData("text/plain").replace(/\r\n?/g, "\n");
    const plain = sanitizeText(pasted);
    const html = clipboardData.getData("text/html");
    const files = [...clipboardData.files];
    if (isFilePaste(plain, html, files)) {
      event.preventDefault();
      onPasteFiles(files);
      return;
    }
    const block = pastedBlockOf(plain, html);
    const at = block ? undefined : area.current?.selectionStart;
    if (block) {
      onChange({ text, blocks: [...blocks, block] });
    } else if (html || plain !== pasted) {
      insertHere(plain);
    } else {
      return;
    }
    setPaste(html ? { plain, html, at } : undefined);
    event.preventDefault();
  };

  const removeBlock = (block: PastedBlock) => {
    onChange({
      text: area.current?.value ?? text,
      blocks: blocks.filter((item) => item !== block),
    });
    area.current?.focus();
  };

  return (
    <div
      className={cx(
        "relative rounded-2xl border bg-raise transition-colors focus-within:border-ink",
        rest["aria-invalid"] ? "border-danger" : "border-edge",
      )}
    >
      <Suspense>
        {token && (
          <ComposerSuggestions
            ref={suggestions}
            id={listId}
            room={room}
            area={area}
            token={token}
            commands={commands}
            onActiveChange={setActiveId}
          />
        )}
      </Suspense>
      {aboveSlot}
      <Suspense>
        {paste && (
          <RichPaste paste={paste} area={area} draft={{ text, blocks }} onChange={onChange} />
        )}
      </Suspense>
      <Suspense>
        {blocks.length > 0 && (
          <PastedBlocks
            blocks={blocks}
            onRemove={removeBlock}
            onMoveToInput={(block) => {
              insertHere(block.plain ?? block.text);
              removeBlock(block);
            }}
          />
        )}
      </Suspense>
      <div className="flex items-end gap-1 p-1">
        {beforeSlot}
        <textarea
          {...rest}
          ref={area}
          rows={1}
          dir={textDirection(text)}
          value={text}
          aria-autocomplete="list"
          aria-controls={activeId && listId}
          aria-activedescendant={activeId}
          enterKeyHint={enterSends ? "send" : "enter"}
          autoCapitalize="sentences"
          onChange={({ target }) => {
            onChange({ text: target.value, blocks });
            setCaret(target.selectionStart);
          }}
          onSelect={({ currentTarget }) => setCaret(caret && currentTarget.selectionStart)}
          onCompositionEnd={(event) => {
            // If the IME's Enter came first, another one is for the app: Korean and Vietnamese
            // IMEs commit the text and then pass the key on.
            if (!/Enter/.test(lastKeyCode.current)) {
              compositionEndedAt.current = event.timeStamp;
            }
          }}
          onKeyDown={handleKey}
          onPaste={onPaste}
          className="quiet-scroll field-sizing-content max-h-55 min-h-10 min-w-0 flex-1 resize-none bg-transparent py-2 text-base leading-6 outline-none placeholder:truncate placeholder:text-ink-faint first:ps-2 md:text-body"
        />
        <IconButton
          label={t("composer.format")}
          aria-pressed={hasToolbar}
          onClick={toggleToolbar}
          // On a phone, the composer needs the space for text and has this action in its menu.
          className={cx("aria-pressed:bg-wash md:size-10", !!beforeSlot && "max-md:hidden")}
        >
          <Type size={18} aria-hidden="true" />
        </IconButton>
        <ComposerEmoji onChoose={insertHere} />
        {afterSlot}
      </div>
      <Suspense>{hasToolbar && <FormatToolbar area={area} />}</Suspense>
    </div>
  );
}
