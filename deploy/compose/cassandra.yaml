# Cassandra settings; all others use their defaults. It listens on the container's address.
cluster_name: kodama
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
num_tokens: 16
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{seeds: cassandra}]
# Sync the commit log before acknowledging. Write threads block on the disk, so many are needed.
commitlog_sync: batch
concurrent_writes: 64
# Each new message looks up its room's client IDs, and the node scans a block of this size for it.
column_index_size: 1KiB
# The trie indexes of Cassandra 5 make that lookup faster.
storage_compatibility_mode: NONE
sstable: {selected_format: bti}
