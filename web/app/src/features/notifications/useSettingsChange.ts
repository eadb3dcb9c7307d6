import { useChat } from "@kodama/chat";
import type { KodamaApi, NotificationSettings } from "@kodama/client";
import { useAction } from "@kodama/ui/requests";

/** Saves a part of the account's notification settings, and shows it once the server has it. */
export function useSettingsChange() {
  const { client, store } = useChat();
  const { run, busy, error } = useAction();
  const save = (
    change: Partial<NotificationSettings>,
    request: (api: KodamaApi) => Promise<void>,
  ) =>
    run(async () => {
      await request(client.api);
      store.setState(({ notificationSettings: known }) => ({
        notificationSettings: known && { ...known, ...change },
      }));
    });
  return { save, busy, error };
}
