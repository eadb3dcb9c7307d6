import type { KodamaApi, ListedPerson } from "@kodama/client";
import { MOST } from "./emailAddresses";

/** Somebody who has to be given their link by hand. */
export interface Handed {
  readonly name: string;
  readonly email: string;
  readonly url: string;
}

export interface Wishes {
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
  people: readonly ListedPerson[],
  wishes: Wishes,
  onDone: (done: readonly ListedPerson[], handed: readonly Handed[]) => void,
): Promise<void> {
  const { email: sendsMail } = await api.server();
  const byMail = people.filter((one) => sendsMail && one.email !== undefined);
  for (let from = 0; from < byMail.length; from += MOST) {
    const some = byMail.slice(from, from + MOST);
    await api.sendInvites({ ...wishes, emails: some.flatMap((one) => one.email ?? []) });
    onDone(some, []);
  }
  for (const person of people.filter((one) => !byMail.includes(one))) {
    const { roomIds, expiresIn } = wishes;
    const { url } = await api.invite({ roomIds, expiresIn, uses: 1 });
    onDone([person], [{ name: person.name, email: person.email ?? "", url }]);
  }
}
