import { useCustomEmoji } from "@kodama/chat/emoji";
import { Button, lazyComponent, Setting } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Suspense, useState } from "react";

const CustomEmojiDialog = lazyComponent(() => import("./CustomEmojiDialog"));

/** The setting that opens the custom emoji dialog. Shown only to users who may add emoji. */
export function CustomEmojiSetting() {
  const t = useT();
  const { byName, mayAdd } = useCustomEmoji();
  const [open, setOpen] = useState(false);
  return mayAdd ? (
    <Setting label={t("emoji.title")} hint={t("emoji.count", { count: byName.size })}>
      <Button onClick={() => setOpen(true)}>{t("emoji.change")}</Button>
      {open && (
        <Suspense>
          <CustomEmojiDialog onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </Setting>
  ) : null;
}
