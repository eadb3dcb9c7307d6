# docs/reference/schema.md explains the values.

slow_mode_posts:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: limited. One per room and user.

sending_rule_changes:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: grows. One row for each room that ever had a rule.
