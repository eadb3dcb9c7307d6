import { useChat } from "@kodama/chat";
import type { KodamaApi, NotificationSettings } from "@kodama/client";
import { useAction } from "@kodama/ui/requests";

/** Saves a part of the account's notification settings, and shows it once the server has it. */
export function useSettingsChange() {
  const { client, store } = useChat();
  const { run, isBusy, error } = useAction();
  /** `changeOf` gets the settings as they are after the earlier changes. */
  const save = <Change extends Partial<NotificationSettings>>(
    key: string,
    changeOf: (known: NotificationSettings | null) => Change,
    request: (api: KodamaApi, change: Change) => Promise<void>,
  ) =>
    run(async () => {
      const change = changeOf(store.getState().notificationSettings);
      await request(client.api, change);
      store.setState(({ notificationSettings: known }) => ({
        notificationSettings: known && { ...known, ...change },
      }));
    }, key);
  return { save, isBusy, error };
}
