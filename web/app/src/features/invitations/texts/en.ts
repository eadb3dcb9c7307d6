export const texts = {
  "invite.open": "Invite",
  "bulkInvite.open": "Bulk invite",
  "onboarding.open": "Set up and invite",
} as const;
