import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { useLoad } from "../../../requests/useLoad";
import { Field } from "../../../ui/Field";

/**
 * The email domains allowed to register while registration is open. Addresses are verified by
 * email.
 */
export function EmailDomains({
  text,
  isSet,
  onChange,
}: {
  readonly text: string;
  /** Whether any domain is saved. */
  readonly isSet: boolean;
  readonly onChange: (text: string) => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const { value: server } = useLoad((signal) => api.server({ signal }), [api]);
  const sendsMail = server && server.email === true;
  return (
    <Field
      label={t("team.domains")}
      hint={t(sendsMail === false ? "team.domains.noMail" : "team.domains.hint")}
      value={text}
      placeholder="example.com"
      autoCapitalize="none"
      autoComplete="off"
      spellCheck={false}
      disabled={sendsMail === false && !isSet}
      onChange={(event) => onChange(event.target.value)}
      className="py-3"
    />
  );
}
