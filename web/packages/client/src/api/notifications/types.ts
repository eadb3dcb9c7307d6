import type { EmailNotificationSettings } from "../schemas.js";

/** Absent fields are unchanged. */
export type EmailNotificationChange = Partial<
  Pick<EmailNotificationSettings, "enabled" | "language">
>;
