import { Suspense, useState } from "react";
import { useT } from "../../i18n/i18n";
import { Button } from "../../ui/Button";
import { later } from "../../ui/lazy";
import { Setting } from "../../ui/Setting";
import { useOwnEmoji } from "./customEmoji";

const EmojiDialog = later(() => import("./CustomEmojiDialog"));

/** The way to the server's own emoji, for who may add some. */
export function EmojiSetting() {
  const t = useT();
  const { byName, mayAdd } = useOwnEmoji();
  const [open, setOpen] = useState(false);
  return mayAdd ? (
    <Setting label={t("emoji.title")} hint={t("emoji.count", { count: byName.size })}>
      <Button onClick={() => setOpen(true)}>{t("emoji.change")}</Button>
      {open && (
        <Suspense>
          <EmojiDialog onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </Setting>
  ) : null;
}
