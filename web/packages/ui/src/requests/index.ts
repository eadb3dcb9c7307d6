export { ConfirmButton } from "./ConfirmButton";
export { type Confirmation, ConfirmDialog } from "./ConfirmDialog";
export {
  describeError,
  describeRefusal,
  describeRejection,
  isFromProxy,
  isNetworkRefused,
  reportUnhandled,
} from "./errors";
export { FormDialog } from "./FormDialog";
export { LoadMore } from "./LoadMore";
export { LoadStatus } from "./LoadStatus";
export {
  checkProxySession,
  isProxySessionExpired,
  onProxySessionChange,
  SIGN_IN_STATUSES,
  watchProxySession,
} from "./proxySession";
export { onReconnect, reportReconnect } from "./reconnects";
export { default as TimeDialog, MAX_AHEAD_MS } from "./TimeDialog";
export { checkDownload, type PolicyReason, policyReasonOf } from "./uploadPolicy";
export { useAction } from "./useAction";
export { type Load, type LoadState, useLoad } from "./useLoad";
export { isEmptyList, type Pages, usePages } from "./usePages";
export { useSearch } from "./useSearch";
