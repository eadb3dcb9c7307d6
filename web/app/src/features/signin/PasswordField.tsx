import { Field, IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Eye, EyeOff } from "lucide-react";
import { type ComponentProps, useState } from "react";

/** A password field with a visibility toggle. */
export function PasswordField(props: Omit<ComponentProps<typeof Field>, "type" | "trailing">) {
  const t = useT();
  const [shown, setShown] = useState(false);
  return (
    <Field
      {...props}
      name="password"
      type={shown ? "text" : "password"}
      trailing={
        <IconButton
          label={t(shown ? "auth.password.hide" : "auth.password.show")}
          onClick={() => setShown((before) => !before)}
        >
          {shown ? <EyeOff size={18} aria-hidden="true" /> : <Eye size={18} aria-hidden="true" />}
        </IconButton>
      }
    />
  );
}
