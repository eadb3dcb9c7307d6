import { useT } from "@kodama/ui/i18n";
import { type SyntheticEvent, useState } from "react";
import { useChatState } from "../../chat/context";
import { MAX_NOTE_BYTES } from "./content";
import { isFilePaste, readTransfer } from "./paste";

/** A paste is refused if it is this many times as long as a message can be. */
const MAX_PASTE_FACTOR = 8;

/**
 * Takes what does not belong in the field out of a paste or drop: files, and text that is far too
 * long. The notice about a refusal stays until the input's text changes.
 */
export function usePasteCheck(
  text: string,
  onAttach: ((files: readonly File[]) => void) | undefined,
  isNote: boolean,
) {
  const t = useT();
  const maxContent = useChatState((state) => state.maxContent);
  const [refused, setRefused] = useState<{ readonly longText?: string; readonly at: string }>();
  const { longText } = refused ?? {};
  const attachText = (content: string) => {
    setRefused(undefined);
    onAttach?.([new File([content], "message.txt", { type: "text/plain" })]);
  };
  return {
    check(event: SyntheticEvent, data: DataTransfer): void {
      const content = readTransfer(data);
      if (event.type === "paste" && isFilePaste(content)) {
        event.preventDefault();
        onAttach ? onAttach(content.files) : setRefused({ at: text });
      } else if (
        content.text.length > (isNote ? 2 * MAX_NOTE_BYTES : MAX_PASTE_FACTOR * maxContent)
      ) {
        event.preventDefault();
        setRefused({ longText: content.text, at: text });
      }
    },
    notice: refused?.at === text && {
      text: t(longText ? "composer.paste.tooLong" : "edit.noFiles"),
      action: t("composer.paste.attach"),
      onAction: longText && onAttach ? () => attachText(longText) : undefined,
    },
  };
}
