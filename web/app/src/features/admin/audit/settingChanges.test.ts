import { translator } from "@kodama/ui/i18n";
import { expect, test } from "vitest";
import { describeSettingChanges, type Formatters } from "./settingChanges";

const ENGLISH: Formatters = {
  t: translator("en"),
  language: "en",
  size: (bytes) => `${bytes / 1e6} MB`,
};

test("the audit log describes setting changes in words", () => {
  expect(describeSettingChanges("name: Bread, butter, registration: invite", ENGLISH)).toBe(
    "Team name: Bread, butter · Who can register: Invited people",
  );
  expect(
    describeSettingChanges("edit_window_s: 900, max_file_size: 25000000, file_quota: 0", ENGLISH),
  ).toBe(
    "Message edit time limit: 15 minutes · Maximum file size: 25 MB · Total storage quota: Unlimited",
  );
  expect(describeSettingChanges("retention_days: 365, room_retention: owners", ENGLISH)).toBe(
    "Message retention: 1 year · Who can override retention for a conversation: Owners and administrators",
  );
});

test("unknown settings are shown verbatim", () => {
  expect(describeSettingChanges("colour: red", ENGLISH)).toBe("colour: red");
});
