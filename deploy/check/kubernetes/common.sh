# shellcheck shell=bash
# Functions and constants for the scripts on the host and in the node.
# shellcheck disable=SC2034  # used by the scripts that source this file

# The files in config repeat these addresses. They exist only in the node's network namespace.
node_address=10.88.0.1
pod_network=10.88.0.0/24
service_network=10.96.0.0/24

fail() {
  echo "$*" >&2
  exit 1
}

wait_for() { # wait_for DESCRIPTION COMMAND…: repeats the command until it succeeds, for up to five minutes
  local deadline=$((SECONDS + 300)) output
  until output=$("${@:2}" 2>&1); do
    [ $SECONDS -lt $deadline ] || fail "Timed out waiting for $1. $output"
    sleep 0.5
  done
}

logged() { # logged FILE COMMAND…: shows the command's output only if it fails
  "${@:2}" >"$1" 2>&1 </dev/null || fail "$(tail -n 30 "$1")"$'\n'"$2 failed. Its output is in $1."
}

start_daemon() { # start_daemon NAME COMMAND…: in the node
  setsid --fork "${@:2}" </dev/null >"/state/log/$1" 2>&1
}
