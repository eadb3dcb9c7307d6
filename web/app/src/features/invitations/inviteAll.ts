import type { KodamaApi, UserListEntry } from "@kodama/client";
import { withLanguage } from "../../requests/withLanguage";
import { MAX_ADDRESSES } from "./emailAddresses";

/** A recipient whose invitation link must be delivered manually. */
export interface ManualInvitation {
  readonly name: string;
  readonly email: string;
  readonly url: string;
}

export interface InviteOptions {
  readonly language: string;
  readonly roomIds: readonly string[];
  readonly expiresIn: number;
}

/**
 * Invites each user individually: by email if the server supports it and the user has an address,
 * otherwise with a link to deliver manually. `onDone` reports progress as it happens, so that a
 * retry after a failure sends no duplicates.
 */
export async function inviteAll(
  api: KodamaApi,
  users: readonly UserListEntry[],
  options: InviteOptions,
  onDone: (done: readonly UserListEntry[], manual: readonly ManualInvitation[]) => void,
): Promise<void> {
  const { email: sendsMail } = await api.server();
  const byMail = users.filter((person) => sendsMail && person.email !== undefined);
  for (let from = 0; from < byMail.length; from += MAX_ADDRESSES) {
    const some = byMail.slice(from, from + MAX_ADDRESSES);
    const emails = some.flatMap((person) => person.email ?? []);
    await withLanguage(options.language, (language) =>
      api.sendInvites({ ...options, language, emails }),
    );
    onDone(some, []);
  }
  for (const user of users.filter((person) => !byMail.includes(person))) {
    const { roomIds, expiresIn } = options;
    const { url } = await api.invite({ roomIds, expiresIn, uses: 1 });
    onDone([user], [{ name: user.name, email: user.email ?? "", url }]);
  }
}
