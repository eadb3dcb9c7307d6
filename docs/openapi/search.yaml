paths:
  /search:
    get:
      operationId: searchMessages
      x-permission: read
      tags: [messages]
      summary: Search messages
      description: |
        Searches the rooms that the caller is currently a member of. A message matches if every word occurs in its text or in the name
        of an attached file. In scripts that separate words with spaces, matches start at the beginning of a word. In other scripts,
        they can start anywhere. Poll options and the text and file names of a forward are searched too, but have no `matches`.

        | Syntax | Matches |
        |---|---|
        | `"exact phrase"` | The exact phrase, as whole words |
        | `-word` | Messages without the word. `--force` is a word, not an exclusion. |
        | `from:name` | Messages from the user with this username or display name |
        | `in:name`, `in:"spring party"` | Messages in this room. For an unnamed group, list the other members: `in:"Ken, Mei"`. |
        | `before:2026-12-01` | Messages before this day |
        | `after:2026-12-01` | Messages on or after this day |
        | `has:file`, `has:image`, `has:link` | Messages with a file, an image or a link |
        | `from:me` | The caller's messages, unless a user whom the caller can see is named exactly "me" |
        | `is:pinned`, `is:saved` | Pinned messages, or messages that the caller has saved |
        | `is:thread` | Replies, and first messages that have replies |

        Prefix a filter with `-` to negate it. Several filters of the same kind match any of their names. An unknown filter is treated
        as a word.

        A word also matches from the start of a part of an identifier: `2.14` finds `v2.14.1`, and `Pointer` finds
        `NullPointerException`. A word of four or more Latin letters also matches inside a compound word. Umlauts can be spelled out,
        and the Arabic article is optional. Numbers, dates and codes match with or without their separators, and a run of spaced
        characters or a word that is wrapped at a hyphen also matches as one word.

        A message also matches if it contains the query exactly as typed, starting at the beginning of a word: `tar -xzf seeds.tgz`
        finds that command. Filters before and after such text still apply. `sort=best` returns these messages first.

        Matching ignores case, character width, accents, the difference between hiragana and katakana, and old and new kanji forms.
        Inside quotes, accents and kana must match.

        `sort=newest` orders by `timestamp`, then `message_id`, so imported messages appear at their original time.

        With `close=true`, the response also has `close_matches`. They cover word forms, typos, spelling variants, questions in which
        only some words match, and words that are spread over a thread's first message and a reply. They also cover the first 262,144
        characters of PDF, Office, RTF, OpenDocument, email, HTML, CSV and text files. Filters, quotes and exclusions stay strict.
        A user's name in the query favors that user's messages, and a reply can match by the words of the question before it.

        A message is searchable within two seconds of being acknowledged, unless the response has `incomplete: true`. Deleted messages
        are never returned.

        On each server, a user can run 2 searches at a time, and 16 more can wait for up to 5 seconds. Further ones return 429. A search
        returns 503 after 10 seconds, and ends when its client disconnects.
      parameters:
        - {name: q, in: query, required: true, description: "The search query, at most 1,000 Unicode code points. Every word and filter applies.", schema: {type: string, maxLength: 1000}}
        - {name: sort, in: query, schema: {type: string, enum: [newest, best], default: newest}}
        - name: time_zone
          in: query
          description: The IANA time zone used for date filters.
          schema: {type: string, default: UTC}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
        - name: preview
          in: query
          description: |
            Also searches the public channels that the caller has not joined, up to the 10,000 most recently active. Guests and bots
            search only their own rooms, and channels that have banned the caller are excluded.
          schema: {type: boolean, default: false}
        - name: close
          in: query
          description: Also returns `close_matches`, `threads` and `context`. A server before 0.5.0 ignores this parameter.
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: A page of messages in their current state.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FoundMessages"}
              examples:
                none:
                  value: {messages: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    FoundMessages:
      type: object
      required: [messages]
      properties:
        messages:
          description: Messages from any of the caller's rooms. A page ends at 256 KiB or earlier but includes at least one message.
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/FoundMessage"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
        incomplete: {type: boolean, description: True while the search index is being built or lags so that results can be incomplete. Otherwise absent.}
        close_matches:
          description: |
            Only with `close=true`. Messages that match the query approximately or by the text of a file, best first whatever `sort` is.
            There are at most `limit`, and none is an exact match. If the words are spread over a thread's first message and a reply, the
            reply is returned. If `messages` has at least ten and there is a next page, only the text of files is searched. Empty if the
            request has a `cursor`.
          type: array
          maxItems: 50
          items: {$ref: "#/components/schemas/FoundMessage"}
        threads:
          description: |
            Only with `close=true`. The first messages of the threads of the replies in `messages` and `close_matches`, with `matches` if
            they match. A deleted or expired first message is omitted.
          type: array
          maxItems: 250
          items: {$ref: "#/components/schemas/FoundMessage"}
        context:
          description: |
            The messages that a `context_seq` in `close_matches` refers to, with their `matches`. Each is in the room of that match, and need
            not pass the query's filters. Absent if there are none.
          type: array
          maxItems: 50
          items: {$ref: "#/components/schemas/FoundMessage"}
