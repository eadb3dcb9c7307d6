#!/bin/sh
# Sentinel writes its state to its configuration file, so the file must be writable.
set -eu
cat >/tmp/sentinel.conf <<CONF
port 26379
dir /tmp
protected-mode no
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel announce-ip $(hostname -i)
sentinel monitor kodama redis-1 6379 2
sentinel auth-user kodama replica
sentinel auth-pass kodama $(cat /secrets/replica-password)
sentinel down-after-milliseconds kodama 3000
sentinel failover-timeout kodama 10000
CONF
exec redis-server /tmp/sentinel.conf --sentinel
