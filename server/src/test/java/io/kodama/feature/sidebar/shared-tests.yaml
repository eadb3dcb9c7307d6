# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /users/me/sidebar | 200 200 200 403
  PUT /users/me/sidebar | 200 200 200 403

request_types:
  replaceSidebar: io.kodama.feature.sidebar.Sidebar
