-- The trigger bot_changed adds the subscription without a room.
CALL backfill('bot_subscriptions', 'bots', 'protocol = ''slack''', $$
  UPDATE bots SET protocol = protocol WHERE ctid = ANY ($1)
$$);
