#!/bin/sh
# Starts a streaming standby from a base backup of postgres-1.
set -eu

if [ ! -s "$PGDATA/PG_VERSION" ]; then
  rm -rf "$PGDATA"
  PGPASSWORD=$(cat /secrets/replica-password) pg_basebackup --host=postgres-1 --username=kodama_replica \
    --pgdata="$PGDATA" --write-recovery-conf --wal-method=stream --checkpoint=fast
fi
exec postgres "$@"
