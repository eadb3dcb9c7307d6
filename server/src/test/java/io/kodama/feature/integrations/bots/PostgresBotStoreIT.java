package io.kodama.feature.integrations.bots;

import io.kodama.core.room.RoomListReader;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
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
      public RoomListReader roomList() {
        return store.roomList;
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
