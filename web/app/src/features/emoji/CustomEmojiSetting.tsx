import { useCustomEmoji } from "@kodama/react/internal/features/emoji/customEmoji";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { Button } from "@kodama/react/internal/ui/Button";
import { lazyComponent } from "@kodama/react/internal/ui/lazy";
import { Setting } from "@kodama/react/internal/ui/Setting";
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
