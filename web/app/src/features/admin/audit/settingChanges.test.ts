import { expect, test } from "vitest";
import { translator } from "../../../i18n/i18n";
import { describeSettingChanges, type Formatters } from "./settingChanges";

const ENGLISH: Formatters = {
  t: translator("en"),
  language: "en",
  size: (bytes) => `${bytes / 1e6} MB`,
};

test("the audit log describes setting changes in words", () => {
  expect(describeSettingChanges("name: Bread, butter, registration: invite", ENGLISH)).toBe(
    "Name of the team: Bread, butter · Who can register: Invited people",
  );
  expect(
    describeSettingChanges("edit_window_s: 900, max_file_size: 25000000, file_quota: 0", ENGLISH),
  ).toBe(
    "Messages can be edited for: 15 minutes · Largest file: 25 MB · Room for all files: Unlimited",
  );
  expect(describeSettingChanges("retention_days: 365, room_retention: owners", ENGLISH)).toBe(
    "How long messages are kept: 1 year · Who can choose otherwise for a conversation: Its owner too",
  );
});

test("unknown settings are shown verbatim", () => {
  expect(describeSettingChanges("colour: red", ENGLISH)).toBe("colour: red");
});
