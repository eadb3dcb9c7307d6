#!/bin/sh
# Generates the passwords of a new installation and keeps existing ones. Each directory is a volume that is mounted
# only by the services that need it, so its files can be world-readable.
set -eu
cd "${1:-/secrets}"

password() { # password FILE: prints the password, generating it if needed
  [ -s "$1" ] || head -c 24 /dev/urandom | base64 | tr '+/' '-_' | tr -d '\n' >"$1"
  cat "$1"
}

give() { # give PASSWORD FILE: copies a password for another service
  # The service still expects the old password, so a lost or truncated original is restored from the copy.
  if [ -s "$2" ]; then
    case $(cat "$2") in "$(cat "$1" 2>/dev/null)"?*) cat "$2" >"$1" ;; esac
  fi
  password "$1" >"$2"
}

password postgres/superuser-password >/dev/null
password postgres/replica-password >/dev/null
password postgres/monitor-password >/dev/null
give postgres/owner-password owner/password
give postgres/password servers/db-password

password redis/admin-password >/dev/null
password redis/replica-password >/dev/null
monitor=$(password redis/monitor-password)
printf '{"redis://monitor@redis-1:6379": "%s", "redis://monitor@redis-2:6379": "%s"}\n' "$monitor" "$monitor" >redis/exporter.json
give redis/password servers/redis-password

password rabbitmq/cookie >/dev/null
give rabbitmq/password servers/rabbitmq-password
printf 'default_user = kodama\ndefault_pass = %s\n' "$(password rabbitmq/password)" >rabbitmq/user.conf

printf kodama >servers/s3-access-key
give s3/secret-key servers/s3-secret-key
cat >s3/s3proxy.conf <<CONF
s3proxy.endpoint=http://0.0.0.0:8080
s3proxy.authorization=aws-v2-or-v4
s3proxy.identity=kodama
s3proxy.credential=$(password s3/secret-key)
jclouds.provider=filesystem-nio2
jclouds.filesystem.basedir=/data
CONF

give relay/secret servers/turn-secret

password grafana/admin-password >/dev/null

echo "Sign in to Grafana at http://localhost:3001 as 'admin'. To print the password: docker compose exec grafana cat /secrets/admin-password"
