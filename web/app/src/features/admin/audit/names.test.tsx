import { member, showInChat } from "@kodama/chat/testing";
import type { AuditEntry } from "@kodama/client";
import { translator } from "@kodama/ui/i18n";
import { expect, test } from "vitest";
import { AuditItem } from "./AuditItem";
import { auditRows } from "./auditRows";

const BEN = { ...member("1001"), username: "ben", displayName: "Ben" };
const ENTRY = { timestamp: "2026-01-02T03:00:00.000Z", userId: null, address: "" };
const rooms = [{ roomId: "1002", name: "Payroll" }];
const changes = [{ field: "author_id", after: BEN.userId }];
const REPORT: AuditEntry = { ...ENTRY, action: "report_closed", target: "1003", rooms, changes };

test.each<[Pick<AuditEntry, "action" | "target"> & Partial<AuditEntry>, string]>([
  [{ action: "hold_made", target: "1002", rooms }, "Payroll"],
  [{ action: "hold_made", target: "1002", rooms: [{ roomId: "1002" }] }, "Private or deleted"],
  [{ action: "hold_made", target: "1001" }, "Ben"],
  [{ action: "user_removed", target: "1009" }, "Unknown user"],
  [{ action: "credential_revoked", target: "1001", detail: "1004" }, "Ben"],
  [REPORT, "PayrollAuthor: Ben"],
])("shows a name and no ID for %j", (entry, text) => {
  const state = { users: new Map([[BEN.userId, BEN]]), hiddenUsers: new Set(["1009"]) };
  showInChat(<AuditItem entry={{ ...ENTRY, ...entry }} />, { users: async () => [] }, state);
  expect(document.body).toHaveTextContent(text);
  expect(document.body).not.toHaveTextContent(/100\d/);
});

test("exports the names of users that the page has not loaded", async () => {
  const [, row] = await auditRows({ users: async () => [BEN] }, [REPORT], translator("en"));
  expect(row).toEqual(expect.arrayContaining(["author_id: ben", "Payroll (1002)"]));
});
