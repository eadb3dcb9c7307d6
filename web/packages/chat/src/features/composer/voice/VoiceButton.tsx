import { IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Mic } from "lucide-react";

/** Starts a voice message. */
export function VoiceButton({ onClick }: { readonly onClick: () => void }) {
  const t = useT();
  return (
    <IconButton
      label={t("voice.record")}
      data-media-button
      onClick={onClick}
      className="md:size-10"
    >
      <Mic size={20} aria-hidden="true" />
    </IconButton>
  );
}
