import { useChat } from "@kodama/chat";
import { useLoad } from "@kodama/ui/requests";

const DEBOUNCE_MS = 200;

/** The server compares names in the same way. */
const keyOf = (name: string) => name.trim().toLowerCase().normalize("NFKC");

/** Looks up the unarchived channel with a name. An empty name sends no request. */
export function useChannelNamed(name: string) {
  const { api } = useChat().client;
  return useLoad(
    async (signal) =>
      (await api.channels(name, { signal })).find(
        (found) => !found.archived && keyOf(found.name) === keyOf(name),
      ),
    [api, name],
    { enabled: name !== "", delayMs: DEBOUNCE_MS },
  );
}
