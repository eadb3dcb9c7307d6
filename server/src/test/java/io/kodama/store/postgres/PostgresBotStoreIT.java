package io.kodama.store.postgres;

import io.kodama.store.BotStoreContractTest;
import io.kodama.store.MessageStore;
import io.kodama.store.RoomStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class PostgresBotStoreIT extends BotStoreContractTest {

  private static StoreFixture store;

  @BeforeAll
  static void open() {
    store = new StoreFixture();
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Override
  protected Stores stores() {
    return new Stores() {
      @Override
      public BotStore bots() {
        return new BotStore(store.database);
      }

      @Override
      public TokenStore tokens() {
        return store.tokens;
      }

      @Override
      public ProfileStore profiles() {
        return new ProfileStore(store.database);
      }

      @Override
      public UserStore users() {
        return store.users;
      }

      @Override
      public RoomStore rooms() {
        return store.rooms;
      }

      @Override
      public MessageStore messages() {
        return store.messages;
      }

      @Override
      public long newId() {
        return store.newId();
      }
    };
  }
}
