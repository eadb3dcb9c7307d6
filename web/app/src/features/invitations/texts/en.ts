export const texts = {
  "invite.open": "Invite",
  "bulkInvite.open": "Invite a list",
  "onboarding.open": "Set up and invite",
} as const;
