import type { Registration } from "@kodama/client";
import { Button, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { isDisplayName, isEmailAddress, isPassword, isUsername } from "@kodama/ui/text";
import { KeyRound } from "lucide-react";
import { type FormEvent, useEffect, useRef, useState } from "react";
import { NameFields } from "./NameFields";
import { PasswordField } from "./PasswordField";
import { DEFAULT_OPTIONS, describeSignInError } from "./policy";

/** The sign-in form, or the registration form if `register` is set. */
export function AccountForm({
  register,
  title,
  username: knownUsername = "",
  asksForEmail = false,
  minPasswordLength = DEFAULT_OPTIONS.minPasswordLength,
  onEnter,
  onPasskey,
}: {
  readonly register: boolean;
  readonly title?: string;
  /** The initial username. */
  readonly username?: string | undefined;
  /** Adds an optional field for the email address of a new account. */
  readonly asksForEmail?: boolean;
  readonly minPasswordLength?: number | undefined;
  readonly onEnter: (account: Registration & { readonly email?: string }) => Promise<unknown>;
  /** Set if a new user may register with a passkey instead of a password. */
  readonly onPasskey?: ((user: Omit<Registration, "password">) => Promise<unknown>) | undefined;
}) {
  const t = useT();
  const [names, setNames] = useState({ username: knownUsername, displayName: "" });
  // Sign-in accepts any text, such as an email address or a directory login with spaces.
  const username = names.username.trim();
  const [password, setPassword] = useState("");
  const [email, setEmail] = useState("");
  const address = email.trim();
  const { displayName } = names;
  const [tried, setTried] = useState(false);
  const signing = useAction(describeSignInError);
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => first.current?.focus(), []);

  const problems = {
    username:
      username === ""
        ? t("error.required")
        : !register || isUsername(username)
          ? undefined
          : t("error.username.form"),
    password:
      password === ""
        ? t("error.required")
        : register && !isPassword(password, minPasswordLength)
          ? t("auth.password.range", { min: minPasswordLength })
          : undefined,
    displayName:
      register && displayName.trim() !== "" && !isDisplayName(displayName)
        ? t("error.displayName.form")
        : undefined,
    email: address === "" || isEmailAddress(address) ? undefined : t("auth.email.invalid"),
  };
  const valid = Object.values(problems).every((problem) => problem === undefined);
  const [withPasskey, setWithPasskey] = useState(false);
  const name = register ? displayName.trim() : "";
  const user = { username, ...(name === "" ? {} : { displayName: name }) };
  const makeWithPasskey = () => {
    setTried(true);
    setWithPasskey(true);
    if (onPasskey && problems.username === undefined && problems.displayName === undefined) {
      void signing.run(() => onPasskey(user));
    }
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTried(true);
    setWithPasskey(false);
    if (!valid) {
      return;
    }
    void signing.run(() =>
      onEnter({ ...user, password, ...(address !== "" && { email: address }) }),
    );
  };
  return (
    <form onSubmit={submit} noValidate className="space-y-4">
      {title !== undefined && <h1 className="text-lg font-bold">{title}</h1>}
      {register ? (
        <NameFields names={names} errors={tried ? problems : {}} onChange={setNames} />
      ) : (
        <Field
          ref={first}
          label={t("auth.username")}
          name="username"
          value={names.username}
          onChange={(event) => setNames({ ...names, username: event.target.value })}
          autoComplete="username"
          autoCapitalize="none"
          spellCheck={false}
          hint={t("auth.login.hint")}
          error={tried ? problems.username : undefined}
        />
      )}
      <PasswordField
        label={t("auth.password")}
        value={password}
        onChange={(event) => setPassword(event.target.value)}
        autoComplete={register ? "new-password" : "current-password"}
        hint={register ? t("auth.password.hint", { min: minPasswordLength }) : undefined}
        error={tried && !withPasskey ? problems.password : undefined}
      />
      {asksForEmail && (
        <Field
          label={t("auth.email.optional")}
          type="email"
          value={email}
          onChange={(event) => setEmail(event.target.value)}
          autoComplete="email"
          hint={t("auth.email.hint")}
          error={tried ? problems.email : undefined}
        />
      )}
      {signing.error !== null && <ErrorNotice>{signing.error}</ErrorNotice>}
      <Button kind="primary" type="submit" busy={signing.busy} className="w-full md:min-h-11">
        {signing.busy ? t("auth.working") : t(register ? "auth.register" : "auth.signIn")}
      </Button>
      {onPasskey && (
        <Button busy={signing.busy} onClick={makeWithPasskey} className="w-full md:min-h-11">
          <KeyRound size={18} aria-hidden="true" className="shrink-0 text-ink-soft" />
          <span>{t("passkey.instead")}</span>
        </Button>
      )}
    </form>
  );
}
