import { lazyComponent } from "@kodama/ui";

// The provider loads this module in the browser. A page that uses only hooks loads no component.
export { sendQueueOf } from "@kodama/chat/attachments";
export { switchLanguage } from "@kodama/ui/i18n";
export { connect, countUnsent, signOut } from "./connect";
export { Frame } from "./Frame";

export const ConversationView = lazyComponent(() => import("./ConversationView"), {
  lazyTexts: false,
});
export const RoomListView = lazyComponent(() => import("./RoomListView"), { lazyTexts: false });
