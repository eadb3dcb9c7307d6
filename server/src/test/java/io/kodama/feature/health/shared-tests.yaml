# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /admin/health | 403 403 200 200

list_parameters:
  language: en

empty_lists:
  getHealthProblems: one row per process and kind of problem

fixed_tables:
  health_findings: one row per process and kind of problem
