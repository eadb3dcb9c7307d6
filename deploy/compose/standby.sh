#!/bin/sh
# Starts a streaming standby from a base backup of postgres-1.
set -eu

if [ ! -e "$PGDATA" ] || rmdir "$PGDATA" 2>/dev/null; then
  # Copied under another name, so that the data directory exists only once it is complete.
  rm -rf "$PGDATA.unfinished"
  PGPASSWORD=$(cat /secrets/replica-password) pg_basebackup --host=postgres-1 --username=kodama_replica \
    --pgdata="$PGDATA.unfinished" --write-recovery-conf --wal-method=stream --checkpoint=fast
  mv "$PGDATA.unfinished" "$PGDATA"
elif [ ! -s "$PGDATA/PG_VERSION" ]; then
  # After a promotion, this may be the only copy of the data.
  echo "$PGDATA/PG_VERSION is missing or empty. Copy it from $PGDATA/base/1, or move $PGDATA away to copy postgres-1 again." >&2
  exit 1
fi
exec postgres "$@"
