# What a Cassandra of the cluster on one machine is told besides its addresses.
cluster_name: kodama
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
num_tokens: 1
# Nodes know their places, and nothing has to move to them first.
auto_bootstrap: false

# What is acknowledged lies on the disk. With periodic, the default, a power cut takes up to ten seconds with it. The thread
# that writes waits for the disk, hence many of them.
commitlog_sync: batch
concurrent_writes: 64

# Each new message is looked for among its room's client ids, and the node reads through so much of them for it.
column_index_size: 1KiB
# It finds the place sooner with the indexes of Cassandra 5.
storage_compatibility_mode: NONE
sstable: {selected_format: bti}

# For a machine that has other things to do.
commitlog_segment_size: 32MiB
commitlog_total_space: 512MiB
memtable_allocation_type: offheap_objects
memtable_offheap_space: 256MiB
# With one writer a memtable grows to half of that room, not a third: fewer files to search and to compact.
memtable_flush_writers: 1
file_cache_size: 64MiB
# More threads would only take turns on a few cores, and leave none to Java's compiler.
native_transport_max_threads: 64
# Looking for a client id then copies no block of a file.
disk_access_mode: legacy
