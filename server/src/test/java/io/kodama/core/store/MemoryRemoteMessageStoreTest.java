package io.kodama.core.store;

class MemoryRemoteMessageStoreTest extends RemoteMessageStoreContractTest {

  private final MemoryRemoteMessageStore store = new MemoryRemoteMessageStore();

  @Override
  protected RemoteMessageStore store() {
    return store;
  }
}
