CREATE TABLE file_texts (
  file_id bigint PRIMARY KEY REFERENCES files ON DELETE CASCADE,
  number bigint NOT NULL UNIQUE,
  passages text[] NOT NULL,
  pages integer[] NOT NULL
);
COMMENT ON TABLE file_texts IS 'The text that was extracted from attached files, for search. Owner: feature.attachments.';
COMMENT ON COLUMN file_texts.number IS 'Increases in commit order, also across a restore. Search indexers follow it.';
COMMENT ON COLUMN file_texts.pages IS 'The page number of each passage. Empty for a format without pages.';

CREATE TRIGGER log_file_texts AFTER INSERT OR UPDATE ON file_texts FOR EACH ROW EXECUTE FUNCTION log_change('file_texts');
COMMENT ON TRIGGER log_file_texts ON file_texts IS 'Logs the topic file_texts. Purpose: change signal.';
