import { channelLink } from "@kodama/chat/channels";
import { room } from "@kodama/chat/testing";
import { expect, test } from "vitest";
import { splitTarget } from "./reminderTarget";

const ROOMS = [
  room({ roomId: "1", name: "dev" }),
  room({ roomId: "2", name: "Dev ops" }),
  room({ roomId: "3", name: "経理" }),
];

test.each([
  ["#dev every day", "1", "every day"],
  ["#dev ops every day", "2", "every day"],
  [`${channelLink({ roomId: "1", name: "dev" })} every day`, "1", "every day"],
  ["＃経理に毎月末", "3", "毎月末"],
  ["#developers every day", null, ""],
  ["me every day", undefined, "every day"],
])("%s", (argument, roomId, rest) => {
  const target = splitTarget(argument, ROOMS);
  expect([target.room?.roomId ?? target.room, target.rest]).toEqual([roomId, rest]);
});
