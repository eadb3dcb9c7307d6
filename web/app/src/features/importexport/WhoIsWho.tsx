import type { ImportedUser, LocalAccount } from "@kodama/client";
import { Button } from "@kodama/ui";
import { isolateName, useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { UserPicker } from "../users/UserPicker";
import { Lines } from "./ImportReport";

type Account = Pick<LocalAccount, "username" | "displayName"> & Partial<LocalAccount>;

/** The chosen account by source ID. Null confirms a new account. */
export type Answers = ReadonlyMap<string, Account | null>;

/** No username can have this value. */
const NEW_ACCOUNT = "+";

const SELECT = "h-10 w-full min-w-0 rounded-lg border border-edge bg-raise px-2 text-sm md:h-9";

export function unanswered(users: readonly ImportedUser[], answers: Answers) {
  return users.filter(({ id, candidates }) => candidates.length > 0 && !answers.has(id));
}

/**
 * Asks which users of an export already have an account. Nothing is preselected, because users
 * choose their own names, and the account gets private conversations.
 */
export function WhoIsWho({
  users,
  answers,
  disabled,
  onChange,
}: {
  readonly users: readonly ImportedUser[];
  readonly answers: Answers;
  readonly disabled: boolean;
  readonly onChange: (answers: Answers) => void;
}) {
  const t = useT();
  const asked = users.filter(({ id, candidates }) => candidates.length > 0 || answers.has(id));
  const others = users.filter(
    ({ id, candidates, matchedBy }) => !matchedBy && candidates.length === 0 && !answers.has(id),
  );
  const open = unanswered(users, answers);
  const suggested = open.flatMap(({ id, candidates: [only, second] }) =>
    only && !second ? [[id, only] as const] : [],
  );
  const answer = (...more: (readonly [string, Account | null])[]) =>
    onChange(new Map([...answers, ...more]));
  const byEmail = users.flatMap((user) =>
    user.matchedBy === "email" && user.account
      ? `${describeUser(user)}: @${user.account.username}`
      : [],
  );
  return (
    <fieldset disabled={disabled} className="mt-4 min-w-0">
      {asked.length > 0 && (
        <>
          <legend className="text-sm font-semibold">{t("import.who")}</legend>
          <p className="phrases text-fine text-ink-soft">{t("import.who.hint")}</p>
          <ul className="mt-2 divide-y divide-line border-y border-line">
            {asked.map((user) => (
              <Question
                key={user.id}
                user={user}
                answer={answers.get(user.id)}
                onAnswer={(account) => answer([user.id, account])}
              />
            ))}
          </ul>
        </>
      )}
      {open.length > 1 && (
        <div className="mt-2 flex flex-wrap gap-2">
          {suggested.length > 1 && (
            <Button size="small" onClick={() => answer(...suggested)}>
              {t("import.who.suggested")}
            </Button>
          )}
          <Button size="small" onClick={() => answer(...open.map(({ id }) => [id, null] as const))}>
            {t("import.who.restNew")}
          </Button>
        </div>
      )}
      {others.length > 0 && <OtherMatch users={others} onMatch={(...match) => answer(match)} />}
      <Lines title={t("import.who.byEmail")} lines={byEmail} />
    </fieldset>
  );
}

function describeUser({ name, username, email }: ImportedUser): string {
  return `${isolateName(name)} (${email ?? `@${username}`})`;
}

function Question({
  user,
  answer,
  onAnswer,
}: {
  readonly user: ImportedUser;
  readonly answer: Account | null | undefined;
  readonly onAnswer: (account: Account | null) => void;
}) {
  const t = useT();
  const accounts: readonly Account[] =
    answer && !user.candidates.some(({ username }) => username === answer.username)
      ? [answer]
      : user.candidates;
  const describe = ({ displayName, username, email, guest, deactivated }: Account) =>
    [
      `${isolateName(displayName)} (@${username})`,
      email,
      guest && t("userValue.guest"),
      deactivated && t("userValue.deactivated"),
    ]
      .filter(Boolean)
      .join(" · ");
  return (
    <li>
      <label className="grid items-center gap-x-3 gap-y-1 py-2 md:grid-cols-2">
        <span translate="no" className="text-sm wrap-anywhere">
          {describeUser(user)}
        </span>
        <select
          value={answer === null ? NEW_ACCOUNT : (answer?.username ?? "")}
          onChange={({ target }) =>
            onAnswer(accounts.find(({ username }) => username === target.value) ?? null)
          }
          className={SELECT}
        >
          <option value="" disabled>
            {t("import.who.choose")}
          </option>
          {accounts.map((account) => (
            <option key={account.username} value={account.username} translate="no">
              {describe(account)}
            </option>
          ))}
          <option value={NEW_ACCOUNT}>{t("import.who.new")}</option>
        </select>
      </label>
    </li>
  );
}

/** Matches a user whose name resembles no account's. */
function OtherMatch({
  users,
  onMatch,
}: {
  readonly users: readonly ImportedUser[];
  readonly onMatch: (id: string, account: Account) => void;
}) {
  const t = useT();
  const [id, setId] = useState("");
  return (
    <div className="mt-3 space-y-3">
      <label className="grid items-center gap-x-3 gap-y-1 md:grid-cols-2">
        <span className="phrases text-sm">{t("import.who.other")}</span>
        <select value={id} onChange={({ target }) => setId(target.value)} className={SELECT}>
          <option value="">{t("import.who.choose")}</option>
          {users.map((user) => (
            <option key={user.id} value={user.id} translate="no">
              {describeUser(user)}
            </option>
          ))}
        </select>
      </label>
      {id !== "" && (
        <UserPicker
          single
          includesSelf
          chosen={[]}
          onChange={([user]) => {
            if (user) {
              onMatch(id, { username: user.username, displayName: user.displayName });
              setId("");
            }
          }}
        />
      )}
    </div>
  );
}
