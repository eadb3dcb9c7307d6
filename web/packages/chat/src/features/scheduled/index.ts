export { describeRule } from "./describeRule";
export { RepeatDialog } from "./RepeatDialog";
export { ScheduleDialog } from "./ScheduleDialog";
export { scheduledOf, scheduledPlugin } from "./scheduledList";
export { scheduleMessage, type When } from "./scheduleMessage";
