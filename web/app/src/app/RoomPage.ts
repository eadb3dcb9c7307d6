import { loadOnFirstInput } from "../browser/firstInput";
import { lazyPage } from "../ui/lazy";

const load = async () => ({
  default: (await import("../features/timeline/Conversation")).RoomPage,
});

/** A conversation. `early.ts` loads it if it is the first page, and otherwise the first input does. */
export const RoomPage = lazyPage(load);

loadOnFirstInput(load);
