import { IconButton, Loading, lazyComponent, Popover } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Smile } from "lucide-react";
import { Suspense } from "react";

const EmojiPicker = lazyComponent(() => import("../emoji/EmojiPicker"));

/** The composer's emoji button, which opens the picker for emoji and quick replies. */
export function EmojiButton({ onChoose }: { readonly onChoose: (text: string) => void }) {
  const t = useT();
  return (
    <Popover
      trigger={
        <IconButton label={t("composer.emoji")} className="md:size-10">
          <Smile size={20} aria-hidden="true" />
        </IconButton>
      }
      label={t("composer.emoji")}
      side="top"
      className="flex h-112 max-h-(--available-height) w-84 flex-col rounded-2xl p-2.5"
    >
      {(close) => (
        <Suspense fallback={<Loading />}>
          <EmojiPicker
            onChoose={(text) => {
              close();
              onChoose(text); // This moves focus to the input.
            }}
          />
        </Suspense>
      )}
    </Popover>
  );
}
