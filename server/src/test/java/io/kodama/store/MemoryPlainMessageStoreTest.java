package io.kodama.store;

class MemoryPlainMessageStoreTest extends PlainMessageStoreContractTest {

  private final MemoryPlainMessageStore store = new MemoryPlainMessageStore();

  @Override
  protected PlainMessageStore store() {
    return store;
  }
}
