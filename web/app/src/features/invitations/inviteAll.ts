import type { KodamaApi, UserListEntry } from "@kodama/client";
import { MAX_ADDRESSES } from "./emailAddresses";

/** Somebody who has to be given their link by hand. */
export interface ManualInvitation {
  readonly name: string;
  readonly email: string;
  readonly url: string;
}

export interface InviteOptions {
  readonly language: "en" | "ja";
  readonly roomIds: readonly string[];
  readonly expiresIn: number;
}

/**
 * Invites each person for themselves: by e-mail where the server sends it and they have an address, else by a link to
 * hand on. `onDone` hears of each as soon as it is done, so that who goes on after a failure invites nobody twice.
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
    await api.sendInvites({ ...options, emails: some.flatMap((person) => person.email ?? []) });
    onDone(some, []);
  }
  for (const user of users.filter((person) => !byMail.includes(person))) {
    const { roomIds, expiresIn } = options;
    const { url } = await api.invite({ roomIds, expiresIn, uses: 1 });
    onDone([user], [{ name: user.name, email: user.email ?? "", url }]);
  }
}
