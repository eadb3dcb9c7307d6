import { useT } from "@kodama/ui/i18n";

/** Follows a bot's name. It is separate from `BotStatus`, which loads without the lazy texts. */
export default function WorkingStatus() {
  return <bdi>{` ${useT()("bots.working")}`}</bdi>;
}
