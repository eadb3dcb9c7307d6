export { scheduledOf, scheduledPlugin } from "./scheduledList";
