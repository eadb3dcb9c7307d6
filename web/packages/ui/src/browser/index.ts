export { embed, host, IS_FRAMED, ROOT_CLASS } from "./host";
export {
  continuesTyping,
  FIELDS,
  isNavigating,
  isWithin,
  lastClicked,
  OVERLAYS,
  startNavigating,
} from "./inputMode";
export {
  type Navigation,
  NavigationContext,
  NO_NAVIGATION,
  type ReadingPosition,
  useNavigation,
  useRouteValue,
} from "./navigation";
export {
  CoveredContext,
  HiddenContext,
  isAttending,
  useHasNetwork,
  useIsSplit,
  useMediaQuery,
  usePageActive,
  useWidth,
  type Width,
} from "./page";
export { onPageLeave } from "./pageLeave";
export {
  type Sound,
  setPreferences,
  syncPreferences,
  usePreferences,
  usePrefersRichText,
} from "./preferences";
export { retryLoad } from "./retryLoad";
export {
  contextOf,
  type InboxRoute,
  type LaterRoute,
  parseRoute,
  pathOf,
  type RoomRoute,
  type Route,
} from "./routes";
export { clearStorage, readStorage, storageKeys, WORKER_CACHE, writeStorage } from "./storage";
export { tabId, useTabId } from "./tabId";
export { useNow } from "./useNow";
export { useStableCallback } from "./useStableCallback";
export { whenIdle } from "./whenIdle";
