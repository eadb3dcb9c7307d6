import { Mic } from "lucide-react";
import { useT } from "../../../i18n/i18n";
import { IconButton } from "../../../ui/Button";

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
