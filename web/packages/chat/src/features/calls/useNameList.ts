import { useCurrentLanguage } from "@kodama/ui/i18n";
import { useUsers } from "../../chat/store/useUsers";

/** Returns the names of users as one phrase, such as "Ann and Ken". */
export function useNameList(userIds: readonly string[]): string {
  const names = useUsers(userIds).map(({ displayName }) => displayName);
  return new Intl.ListFormat(useCurrentLanguage()).format(names);
}
