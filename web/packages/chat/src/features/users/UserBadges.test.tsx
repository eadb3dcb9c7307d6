import { expect, test } from "vitest";
import { showInChat } from "../../../test/show";
import { member } from "../../../test/values";
import { UserBadge } from "./UserBadges";

test("labels a removed bot as a bot", () => {
  showInChat(<UserBadge user={{ ...member("ci"), bot: true, deactivated: true }} />);
  expect(document.body).toHaveTextContent(/^Bot$/);
});
