# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /admin/usage | 403 403 200 200

list_parameters:
  days: '30'

list_passes:
  me /admin/usage.*: records the activity of all users before it responds

fixed_tables:
  usage_days: at most 400
