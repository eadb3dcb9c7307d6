#!/bin/sh
# Runs a node that shares a few cores with the rest of a cluster. Settings that the system rejects are skipped.
{
  # Idle Cassandra threads poll every ten microseconds, which takes a quarter of its CPU time. A larger timer slack
  # lets them sleep for up to a millisecond.
  echo 1000000 >/proc/self/timerslack_ns
  # With Linux autogroup scheduling, all its threads together get the CPU share of one gateway or one PostgreSQL
  # process. This triples that share. Requires root.
  echo -5 >/proc/self/autogroup
} 2>/dev/null
exec "$@"
