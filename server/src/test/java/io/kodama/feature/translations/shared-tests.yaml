# docs/contribute/shared-tests.md explains the sections.

# No model is connected, so members get 403.
group_authorization: |
  POST /translations | 403 403 403 404 404 404

direct_authorization: |
  POST /translations | 404 404 403 404 404 404

room_request_bodies:
  POST /translations: "{'language':'en','seqs':[1]}"

valid_requests: |
  user POST /rooms/{room_id}/translations => 403

request_types:
  translateMessages: io.kodama.feature.translations.TranslationRoutes$TranslateRequest

room_policy_exemptions:
  /translations: only reads
