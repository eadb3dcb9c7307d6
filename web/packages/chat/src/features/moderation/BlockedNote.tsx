import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useChat } from "../../chat/context";
import { toggleBlock } from "./actions";

/** Replaces the composer in the direct room with a blocked user. */
export default function BlockedNote({ userId }: { readonly userId: string }) {
  const t = useT();
  const chat = useChat();
  return (
    <p className="phrases mx-3 mb-3 flex min-h-11 items-center justify-center gap-3 rounded-xl bg-wash px-4 py-2 text-sm text-ink-soft md:mx-5 print:hidden">
      <span>{t("block.direct")}</span>
      <Button size="small" onClick={() => void toggleBlock(chat, userId)}>
        {t("unblock.submit")}
      </Button>
    </p>
  );
}
