# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /search?q=hanami | 200 200 200 403

valid_requests: |
  user GET /search?q=hello{room_id}

list_parameters:
  q: release
  time_zone: UTC

library_users:
  feature.search.relay: com.rabbitmq..
