export const texts = {
  "agents.prompts": "Suggested prompts",
  "agents.status.processing": "Working",
  "agents.status.suspended": "Needs input",
  "agents.status.closed": "Closed",
} as const;
