export const texts = {
  "permissions.hint":
    "Choose who may do what. Administrators have every permission that is not set to Nobody.",
  "permissions.everyone": "Everyone",
  "permissions.groups": "Chosen groups",
  "permissions.admins": "Administrators",
  "permissions.nobody": "Nobody",
  "permissions.inherit": "Same as for members",
  "permissions.groups.for": "Groups: {permission}",
  "permissions.groups.search": "Search groups",
  "permissions.groups.deleted": "Deleted group",
  "permissions.groups.none": "No group is chosen, so this is the same as Administrators.",
  "permissions.create-channels": "Create public channels",
  "permissions.create-channels.hint": "Private channels and direct messages are not restricted.",
  "permissions.invite-members": "Invite members",
  "permissions.invite-members.hint":
    "For invitations, user managers count as administrators. Without the permission, a user’s open invitations create no accounts.",
  "permissions.invite-guests": "Invite guests",
  "permissions.invite-guests.hint": "Guests see only the rooms that they are added to.",
  "permissions.export-rooms": "Export rooms",
  "permissions.export-rooms.hint": "Administrators can still export the whole server.",
  "permissions.add-webhooks": "Add webhooks",
  "permissions.add-webhooks.hint": "Existing incoming and outgoing webhooks keep working.",
  "permissions.connect-assistants": "Connect AI assistants",
  "permissions.connect-assistants.hint":
    "A user’s assistants stop when the user loses this permission.",
} as const;
