# What Cassandra is told; the rest has its defaults. It listens at the container's own address.
cluster_name: kodama
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
num_tokens: 16
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{seeds: cassandra}]
# What is acknowledged lies on the disk. The thread that writes waits for it, hence many of them.
commitlog_sync: batch
concurrent_writes: 64
# Each new message is looked for among its room's client ids, and the node reads through so much of them for it.
column_index_size: 1KiB
# It finds the place sooner with the indexes of Cassandra 5.
storage_compatibility_mode: NONE
sstable: {selected_format: bti}
