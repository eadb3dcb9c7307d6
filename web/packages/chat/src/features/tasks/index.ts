export { DueLabel } from "./DueLabel";
export { requestsOf, requestsPlugin } from "./requestList";
export { completeTask } from "./responses";
export { canComplete, type Due, isFinished } from "./rules";
export { useOpenRequests } from "./useOpenRequests";
