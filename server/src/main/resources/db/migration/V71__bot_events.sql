ALTER TABLE bots ADD COLUMN protocol text NOT NULL DEFAULT 'kodama' CHECK (protocol IN ('kodama', 'slack'));
