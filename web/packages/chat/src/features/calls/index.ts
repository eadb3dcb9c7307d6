export { formatClock } from "./clock";
export {
  canShareScreen,
  capture,
  captureProblem,
  listDevices,
  preferredDevice,
  setPreferredDevice,
} from "./media/devices";
export type {
  CallFailure,
  CallSnapshot,
  DeviceKind,
  DeviceProblem,
  JoinOptions,
  PeerConnectionState,
  RemoteParticipant,
  Source,
} from "./media/types";
export { useNameList } from "./useNameList";
