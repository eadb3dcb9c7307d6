# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /drafts | 200 200 200 403
  PUT /drafts | 200 200 200 403

request_types:
  saveDraft: io.kodama.feature.drafts.SaveDraftRequest

updates_without_resource: |
  /drafts
