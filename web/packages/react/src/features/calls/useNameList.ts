import { useUsers } from "../../chat/store/useUsers";
import { useCurrentLanguage } from "../../i18n/i18n";

/** Returns the names of users as one phrase, such as "Ann and Ken". */
export function useNameList(userIds: readonly string[]): string {
  const names = useUsers(userIds).map(({ displayName }) => displayName);
  return new Intl.ListFormat(useCurrentLanguage()).format(names);
}
