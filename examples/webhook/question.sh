#!/bin/sh
# Posts the same question to a room every working day. In a crontab:
#   0 9 * * 1-5 /path/to/question.sh https://chat.example/api/v1/webhooks/… 'What are you working on today?'
set -eu
webhook=$1
question=$2

# Escape the text so that it is sent literally and cannot inject JSON.
curl --fail --silent --show-error --retry 5 --data-urlencode "payload=$(
  printf '%s' "$question" | awk '
    BEGIN { ORS = ""; print "{\"username\":\"Daily question\",\"icon_emoji\":\":sunny:\",\"text\":\"" }
    { gsub(/\\/, "\\\\"); gsub(/"/, "\\\""); gsub(/\t/, "\\t"); print (NR > 1 ? "\\n" : "") $0 }
    END { print "\"}" }'
)" "$webhook" >/dev/null
