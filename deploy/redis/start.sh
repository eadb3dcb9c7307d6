#!/bin/sh
# Starts Redis, 7 or newer, with users that may do no more than they need. Arguments are those of redis-server.
#
#   kodama   the servers'; its password is in the file that KODAMA_REDIS_PASSWORD_FILE names
#   default  whoever does not sign in: may PING, for health checks
#
# and each of these if its variable names a file with a password:
#
#   replica  KODAMA_REDIS_REPLICA_PASSWORD_FILE: the one by which Redis follows another, and the Sentinels'
#   monitor  KODAMA_REDIS_MONITOR_PASSWORD_FILE: may ask Redis how it is, for Prometheus
#   admin    KODAMA_REDIS_ADMIN_PASSWORD_FILE: the operator's, who may do everything
#
# Passwords reach Redis over a pipe, as hashes but for the one it signs in with itself: neither a command line nor a file of
# its own shows them. Under Sentinels keep the configuration file read-only, or give each start a new copy: they have Redis
# write its users into it, and it would refuse to know them twice.
set -eu

# All that the server's scripts and adapters use, kept so by RedisRightsTest.
commands='ping eval evalsha publish subscribe pubsub|numsub time
  get set expire pexpire
  hget hset hdel hgetall hvals
  sadd srem smembers spop
  zadd zrem zscore zmscore zcard zrange zrangebyscore zremrangebyscore zpopmin'

# What Redis and its Sentinels ask of each other, by Redis' documentation of access control lists.
following='ping psync replconf info role publish subscribe
  multi exec slaveof config|rewrite client|setname client|kill script|kill'

watching='ping info client|setname slowlog|len slowlog|get latency|latest latency|histogram'

password() {
  [ -s "$1" ] || { echo "there is no password in '$1'" >&2 && exit 1; }
  tr -d '\r\n' <"$1"
}

sha256() { # macOS has only shasum
  if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi
}

user() { # user NAME FILE RULES: a line of Redis' configuration
  secret=$(password "$2")
  echo "user $1 reset on #$(printf %s "$secret" | sha256 | cut -d ' ' -f 1)" "$3"
}

granted() {
  for command in "$@"; do printf '+%s ' "$command"; done
}

# shellcheck disable=SC2086  # commands are a list of words
users=$(
  echo 'user default reset on nopass +ping'
  # Redis would turn away whoever comes from another machine, as the default user has no password.
  echo 'protected-mode no'
  user kodama "${KODAMA_REDIS_PASSWORD_FILE:-}" "~kodama:* &kodama:* $(granted $commands)"
  if [ -n "${KODAMA_REDIS_REPLICA_PASSWORD_FILE:-}" ]; then
    user replica "$KODAMA_REDIS_REPLICA_PASSWORD_FILE" "&__sentinel__:hello $(granted $following)"
    echo 'masteruser replica'
    printf 'masterauth "%s"\n' "$(password "$KODAMA_REDIS_REPLICA_PASSWORD_FILE" | sed 's/["\\]/\\&/g')"
  fi
  if [ -n "${KODAMA_REDIS_MONITOR_PASSWORD_FILE:-}" ]; then
    user monitor "$KODAMA_REDIS_MONITOR_PASSWORD_FILE" "$(granted $watching)"
  fi
  if [ -n "${KODAMA_REDIS_ADMIN_PASSWORD_FILE:-}" ]; then
    user admin "$KODAMA_REDIS_ADMIN_PASSWORD_FILE" '~* &* +@all'
  fi
)

exec redis-server "$@" - <<CONF
$users
CONF
