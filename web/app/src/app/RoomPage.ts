import { lazyPage } from "@kodama/ui";
import { loadOnFirstInput } from "../browser/firstInput";

const load = () => import("../features/timeline/TitledRoomPage");

/** A conversation. `early.ts` loads it if it is the first page, and otherwise the first input does. */
export const RoomPage = lazyPage(load);

loadOnFirstInput(load);
