import { useChat, useChatState } from "@kodama/chat";
import { useLoad } from "@kodama/ui/requests";
import { useDismissed } from "./choices";
import { loadProgress, STEPS } from "./progress";

/** Loads the progress. `open` lists the steps that are neither done nor skipped. */
export function useChecklist() {
  const { api } = useChat().client;
  // The first colleague may join while the checklist is shown.
  const hasCompany = useChatState(({ rooms }) =>
    [...rooms.values()].some((room) => room.membersCount > 1),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new member is a reason to load again
  const loaded = useLoad((signal) => loadProgress(api, signal), [api, hasCompany], {
    keepPrevious: true,
  });
  const dismissed = useDismissed();
  const progress = loaded.value;
  const open = STEPS.filter((step) => !progress?.done[step] && !dismissed.includes(step));
  return { loaded, progress, open };
}
