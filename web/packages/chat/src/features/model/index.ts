export { ModelLabel } from "./ModelLabel";
export { modelErrorText } from "./modelErrorText";
export { useModel, useRoomModel } from "./useModel";
