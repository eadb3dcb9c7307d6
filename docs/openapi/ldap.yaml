paths:
  /admin/ldap:
    get:
      operationId: getLdapStatus
      x-permission: admin_read
      tags: [administration]
      summary: Get the LDAP sync status
      description: |
        Returns whether LDAP is configured, and the reports of the latest sync and dry run.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The status.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LdapStatus"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/ldap/test:
    post:
      operationId: testLdapConnection
      x-permission: admin_manage
      tags: [administration]
      summary: Test the LDAP connection
      description: |
        Connects, binds and searches with the configured settings, and changes nothing. A failed test also returns 200.
        `values` are validated and applied as in `PATCH /admin/config`, but not stored.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                values: {$ref: "#/components/schemas/ConfigValues"}
            examples:
              unsaved:
                value: {values: {ldap.timeout: 5s}}
      responses:
        "200":
          description: The result of each step.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LdapTestResult"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/LdapConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/ldap/sync:
    post:
      operationId: startLdapSync
      x-permission: admin_manage
      tags: [administration]
      summary: Start an LDAP sync
      description: |
        The sync runs in the background. `running` in `GET /admin/ldap` is true until the report is available.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LdapSyncRequest"}
            examples:
              dry_run:
                value: {dry_run: true}
      responses:
        "202": {description: The sync has started.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/LdapConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    LdapConflict:
      description: LDAP is not configured (`not_configured`), or a sync is in progress (`sync_running`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [not_configured, sync_running]}
  schemas:
    LdapStatus:
      type: object
      required: [configured]
      properties:
        configured: {type: boolean}
        url: {type: string, description: The directory's URL.}
        running: {type: boolean, description: Whether a sync or dry run is in progress.}
        last_sync: {$ref: "#/components/schemas/LdapSyncReport"}
        last_dry_run: {$ref: "#/components/schemas/LdapSyncReport"}
    LdapTestResult:
      type: object
      required: [ok, steps]
      properties:
        ok: {type: boolean, description: Whether all steps succeeded.}
        steps:
          type: array
          items:
            type: object
            required: [name, ok, detail]
            properties:
              name: {enum: [connect, tls, bind, users, groups]}
              ok: {type: boolean}
              warning: {type: boolean, description: Whether the step succeeded with a risk that `detail` describes.}
              detail: {type: string, description: "The result, or what failed and how to fix it."}
    LdapSyncRequest:
      type: object
      properties:
        dry_run: {type: [boolean, "null"], description: "If true, reports the changes without applying them."}
        force: {type: [boolean, "null"], description: "If true, ignores the deactivation threshold."}
    LdapSyncReport:
      type: object
      required: [state, finished_at, users, groups, changes, problems, problems_count]
      properties:
        state: {enum: [done, stopped, failed], description: "`stopped` means that the sync exceeded the deactivation threshold."}
        finished_at: {$ref: "#/components/schemas/Timestamp"}
        error: {type: string, description: Why the sync stopped or failed.}
        users:
          type: object
          required: [created, updated, deactivated, reactivated]
          properties:
            created: {type: integer, minimum: 0}
            updated: {type: integer, minimum: 0}
            deactivated: {type: integer, minimum: 0}
            reactivated: {type: integer, minimum: 0}
        groups:
          type: object
          required: [created, updated, deleted]
          properties:
            created: {type: integer, minimum: 0}
            updated: {type: integer, minimum: 0}
            deleted: {type: integer, minimum: 0}
        changes: {type: array, maxItems: 100, items: {type: string}, description: The first 100 changes.}
        problems:
          type: array
          maxItems: 100
          description: The first 100 problems with individual directory entries.
          items:
            type: object
            required: [dn, detail]
            properties:
              dn: {type: string, description: The entry's distinguished name.}
              detail: {type: string}
        problems_count: {type: integer, minimum: 0}
