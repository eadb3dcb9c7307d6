# Cassandra settings for the local cluster. Addresses and ports are appended at startup.
cluster_name: kodama
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
num_tokens: 1
# Nodes have fixed tokens, so no data has to be streamed to them.
auto_bootstrap: false

# Sync the commit log before acknowledging. With the default, periodic, a power failure loses up to ten seconds. Write
# threads block on the disk, so many are needed.
commitlog_sync: batch
concurrent_writes: 64

# Each new message looks up its room's client IDs, and the node scans a block of this size for it.
column_index_size: 1KiB
# The trie indexes of Cassandra 5 make that lookup faster.
storage_compatibility_mode: NONE
sstable: {selected_format: bti}

# Small sizes for a shared machine.
commitlog_segment_size: 32MiB
commitlog_total_space: 512MiB
memtable_allocation_type: offheap_objects
memtable_offheap_space: 256MiB
# With one flush writer, a memtable grows to half of that space instead of a third, so there are fewer SSTables to
# search and compact.
memtable_flush_writers: 1
file_cache_size: 64MiB
# On a few cores, more threads would only contend and starve the JIT compiler.
native_transport_max_threads: 64
# Avoids copying a file block for each client ID lookup.
disk_access_mode: legacy
