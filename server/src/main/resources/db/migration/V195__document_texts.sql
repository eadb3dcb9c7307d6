CREATE TABLE document_texts (
  text_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  sha256 bytea NOT NULL,
  format text NOT NULL,
  passages text[] NOT NULL,
  pages integer[] NOT NULL,
  chars integer NOT NULL,
  is_complete boolean NOT NULL,
  duration_ms bigint NOT NULL,
  UNIQUE (sha256, format)
);
COMMENT ON TABLE document_texts IS 'The extracted text that all files with the same content share. Owner: feature.attachments.';
COMMENT ON COLUMN document_texts.format IS 'The parser. It also depends on the name of the file.';
COMMENT ON COLUMN document_texts.pages IS 'The page number of each passage. Empty for a format without pages.';
COMMENT ON COLUMN document_texts.is_complete IS 'False if the file is damaged, or needed too much time or memory.';
COMMENT ON COLUMN document_texts.duration_ms IS 'How long the extraction took. Another user''s upload waits as long, so that it does not reveal this row.';

ALTER TABLE file_texts
  ADD COLUMN text_id bigint,
  ADD CONSTRAINT file_texts_text_id_fkey FOREIGN KEY (text_id) REFERENCES document_texts NOT VALID;
COMMENT ON TABLE file_texts IS 'The attached files whose text has been extracted, for search. Owner: feature.attachments.';
COMMENT ON COLUMN file_texts.text_id IS 'Null if the file has its own passages: those of an earlier release, or of an attempt that crashed.';

CREATE VIEW file_passages AS
SELECT t.file_id, t.number, coalesce(d.passages, t.passages) AS passages, coalesce(d.pages, t.pages) AS pages
FROM file_texts t LEFT JOIN document_texts d USING (text_id);
COMMENT ON VIEW file_passages IS 'The text of each file, shared or its own. Owner: feature.attachments.';

CREATE FUNCTION delete_unused_texts() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  -- Without the lock, two transactions that delete the last two files would each see the other file.
  PERFORM FROM document_texts WHERE text_id = ANY (ARRAY(SELECT text_id FROM gone)) ORDER BY text_id FOR UPDATE;
  IF FOUND THEN
    DELETE FROM document_texts d
    WHERE text_id = ANY (ARRAY(SELECT text_id FROM gone)) AND NOT EXISTS (SELECT FROM file_texts t WHERE t.text_id = d.text_id OFFSET 0);
  END IF;
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION delete_unused_texts IS 'Owner: feature.attachments.';
CREATE TRIGGER file_texts_removed AFTER DELETE ON file_texts REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT EXECUTE FUNCTION delete_unused_texts();
COMMENT ON TRIGGER file_texts_removed ON file_texts IS 'Deletes a shared text with its last file. Purpose: cascade.';

-- The default queues the existing files, and those whose text a server of 0.5.0 extracts.
ALTER TABLE files ADD COLUMN text_version smallint NOT NULL DEFAULT 0;
COMMENT ON COLUMN files.text_version IS 'The version of the parsers at the last attempt to extract the text. A file with an older one is extracted again.';
