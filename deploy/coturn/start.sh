#!/bin/sh
# Starts coturn with the turnserver.conf in this directory.
#   start.sh [TURNSERVER_OPTION…]
# KODAMA_CALLS_TURN_SECRET, or the file in KODAMA_CALLS_TURN_SECRET_FILE, holds the secret that Kodama shares.
# RELAY_IP is the local address to relay from. It defaults to the first IPv4 address that is not loopback.
set -eu

fail() {
  echo "Cannot start the relay: $*" >&2
  exit 1
}

secret=$(printf %s "${KODAMA_CALLS_TURN_SECRET:-$(cat "${KODAMA_CALLS_TURN_SECRET_FILE:-/dev/null}")}")
case $secret in
  '') fail "it has no secret. Set KODAMA_CALLS_TURN_SECRET or KODAMA_CALLS_TURN_SECRET_FILE." ;;
  # coturn would strip these characters, or read a second line as an option.
  =* | \"* | *[[:space:]]*) fail "coturn cannot read this secret. Generate one with: openssl rand -hex 32" ;;
esac
address=${RELAY_IP:-$(hostname -I | tr ' ' '\n' | grep -m 1 -F .)} || fail "this machine has no IPv4 address. Set RELAY_IP."

# A private file keeps the secret out of the process list. Copying also fails if the configuration is missing, where
# coturn itself would start as an open relay.
config=$(mktemp)
cat "$(dirname "$0")/turnserver.conf" - >"$config" <<CONF
static-auth-secret=$secret
relay-ip=$address
# When both participants use the relay, each one's peer is the relay itself. Behind NAT, that is a private address.
allowed-peer-ip=$address
CONF
exec turnserver -c "$config" --pidfile= --userdb=:memory: "$@"
