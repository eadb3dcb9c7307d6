import { useChat } from "@kodama/chat";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";

/** Signs out when the settings page, and with it the app's confirmation dialog, cannot be loaded. */
export function SignOutFallback() {
  const t = useT();
  const chat = useChat();
  const signOut = async () => {
    const count = await chat.countUnsynced();
    if (count === 0 || confirm(t("profile.signOut.unsent", { count }))) {
      void chat.signOut();
    }
  };
  return <Button onClick={signOut}>{t("profile.signOut")}</Button>;
}
