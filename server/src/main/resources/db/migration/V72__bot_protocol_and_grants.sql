-- The rights `users` and `rooms` have their own column, because earlier releases fail on an unknown value in `rights`.
ALTER TABLE bots ADD COLUMN grants text[] NOT NULL DEFAULT '{}';
