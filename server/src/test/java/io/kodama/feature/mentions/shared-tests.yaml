# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /mentions | 200 200 200 403

message_table_statements:
  list_user_mentions: MessageReference reads the missing messages.
