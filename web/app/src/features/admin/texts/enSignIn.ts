export const texts = {
  "signInPolicy.sso": "Single sign-on",
  "signInPolicy.ssoOnly": "Require single sign-on",
  "signInPolicy.ssoOnly.hint":
    "Turns off passwords, LDAP passwords and passkeys, and ends their sessions. Link existing accounts to the identity provider first.",
  "signInPolicy.guests": "Exempt guests",
  "signInPolicy.guests.hint": "Guests can still use a password or a passkey.",
  "signInPolicy.emergency": "Emergency administrators",
  "signInPolicy.emergency.hint":
    "They can still use a password or a passkey, for example when the identity provider is down.",
  "signInPolicy.emergency.former": "User {id} (not an active administrator)",
  "signInPolicy.emergency.more": "Show more",
  "signInPolicy.registration": "Admit all single sign-on users",
  "signInPolicy.registration.hint":
    "Every user whom an identity provider accepts can create an account without an invitation. For a public provider such as Google, restrict its email domains first.",
  "signInPolicy.sessions": "Passwords and sessions",
  "signInPolicy.twoFactor": "Require two-factor authentication",
  "signInPolicy.twoFactor.hint":
    "Users without an authenticator app or a passkey are signed out, and set one up at their next sign-in. For single sign-on, require it at the identity provider.",
  "signInPolicy.twoFactor.none": "Nobody",
  "signInPolicy.twoFactor.admins": "Administrators and user managers",
  "signInPolicy.twoFactor.everyone": "Everyone",
  "signInPolicy.age": "Maximum session age",
  "signInPolicy.age.hint":
    "For example 12h or 30d. Empty for no limit. Older sessions end at once, including yours, and so do the assistants that they connected.",
  "signInPolicy.length": "Minimum password length",
  "signInPolicy.length.hint": "From 8 to 128. Applies to new passwords.",
} as const;
