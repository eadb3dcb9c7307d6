#!/bin/sh
# Starts Redis 7 or newer with least-privilege users. Arguments are passed to redis-server.
#   kodama     the servers; the password is in the file named by KODAMA_REDIS_PASSWORD_FILE
#   default    unauthenticated clients; may only PING, for health checks
# Each of these users is created if its variable names a password file:
#   replica    KODAMA_REDIS_REPLICA_PASSWORD_FILE: for replication and the Sentinels
#   monitor    KODAMA_REDIS_MONITOR_PASSWORD_FILE: reads statistics, for Prometheus
#   admin      KODAMA_REDIS_ADMIN_PASSWORD_FILE: for operators, with all permissions
# Passwords are piped to Redis, hashed except for the one that it uses for replication, so they appear on no command
# line and in no Redis file.
# With Sentinels, keep the configuration file read-only or use a fresh copy on each start. Sentinels make Redis write
# its users to that file, and Redis rejects duplicate users.
set -eu

# All commands that the server's scripts and adapters use. A test verifies this list.
# The second line is needed only on a Redis Cluster.
commands='ping select eval evalsha publish subscribe unsubscribe pubsub|numsub time info
  spublish ssubscribe sunsubscribe asking cluster|nodes cluster|myid
  get set expire pexpire
  hget hset hdel hgetall hvals
  sadd srem smembers spop
  zadd zrem zscore zmscore zcard zrange zrangebyscore zremrangebyscore zpopmin'

# The commands that replication and the Sentinels need, per the Redis ACL documentation.
following='ping psync replconf info role publish subscribe
  multi exec slaveof config|rewrite client|setname client|kill script|kill'

watching='ping info client|setname slowlog|len slowlog|get latency|latest latency|histogram'

password() {
  [ -s "$1" ] || { echo "Cannot start Redis: the password file '$1' is missing or empty." >&2 && exit 1; }
  tr -d '\r\n' <"$1"
}

sha256() { # macOS has only shasum
  if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi
}

user() { # user NAME FILE RULES: prints a user line of the Redis configuration
  secret=$(password "$2")
  echo "user $1 reset on #$(printf %s "$secret" | sha256 | cut -d ' ' -f 1)" "$3"
}

granted() {
  for command in "$@"; do printf '+%s ' "$command"; done
}

# shellcheck disable=SC2086  # word splitting is intended
users=$(
  echo 'user default reset on nopass +ping'
  # Protected mode would reject remote clients, because the default user has no password.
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
