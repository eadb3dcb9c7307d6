#!/bin/sh
# Runs a node that shares a few cores with the rest of a cluster. It does without what the system does not allow.
{
  # Its idle threads look for work every ten microseconds, which takes a quarter of its time. So they sleep for up to a millisecond.
  echo 1000000 >/proc/self/timerslack_ns
  # Where Linux shares the cores by session, all its threads together get as much as one gateway, or one of PostgreSQL's
  # processes. This gives them three times as much; only root may.
  echo -5 >/proc/self/autogroup
} 2>/dev/null
exec "$@"
