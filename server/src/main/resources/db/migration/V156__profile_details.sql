-- A server of 0.4.0 leaves these columns unchanged when it updates a profile, and deletes them with the row when it erases a user.
ALTER TABLE profiles
  ADD COLUMN job_title text,
  ADD COLUMN department text,
  ADD COLUMN phone text,
  ADD COLUMN job_title_source text,
  ADD COLUMN department_source text,
  ADD COLUMN phone_source text,
  ADD COLUMN job_key text;
COMMENT ON TABLE profiles IS 'Phonetic names, job titles, departments, phone numbers, statuses and working hours. Owner: core.user.';
COMMENT ON COLUMN profiles.job_title_source IS 'ldap or scim if the value is synced, and otherwise null. The other sources are alike.';
COMMENT ON COLUMN profiles.job_key IS 'The folded job title and department, for substring search.';

ALTER TABLE scim_users ADD COLUMN copied_version timestamptz;
COMMENT ON COLUMN scim_users.copied_version IS 'The modified_at of the attributes that were last copied to the profile. A server of 0.4.0 does not set it.';

CREATE OR REPLACE VIEW holdable_texts AS
SELECT 'scheduled' AS kind, room_id, scheduled_id AS id, user_id, ARRAY[user_id] AS custodian_ids, file_ids,
  body || jsonb_build_object('scheduled_id', scheduled_id::text, 'send_at', to_char(send_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')) AS content
FROM scheduled_messages WHERE body IS NOT NULL
UNION ALL
-- The author of a name or topic is not stored, so it counts for every member.
SELECT 'rooms', room_id, room_id, 0::bigint,
  ARRAY(SELECT user_id FROM legal_holds h JOIN room_members m USING (user_id) WHERE m.room_id = r.room_id), '{}'::bigint[],
  jsonb_build_object('name', name, 'topic', topic)
FROM rooms r WHERE room_type <> 'direct'
UNION ALL
-- A title often repeats the first message, so it also counts for that message's author.
SELECT 'threads', room_id, thread_seq, user_id,
  ARRAY[user_id, coalesce(
    (SELECT m.user_id FROM messages m WHERE m.room_id = t.room_id AND m.seq = t.thread_seq),
    (SELECT c.sent_by FROM message_changes c WHERE c.room_id = t.room_id AND c.seq = t.thread_seq), user_id)], '{}'::bigint[],
  jsonb_build_object('thread_seq', thread_seq, 'title', title, 'prompts', prompts)
FROM agent_threads t WHERE num_nonnulls(title, prompts) > 0
UNION ALL
SELECT 'reports', room_id, report_id, reporter_id, ARRAY[reporter_id], '{}'::bigint[], jsonb_build_object('seq', seq, 'reason', reason)
FROM reports WHERE reason IS NOT NULL
UNION ALL
SELECT 'profiles', 0::bigint, user_id, user_id, ARRAY[user_id], '{}'::bigint[],
  jsonb_build_object('reading', reading, 'status_emoji', status_emoji, 'status_text', status_text)
    || jsonb_strip_nulls(jsonb_build_object('job_title', job_title, 'department', department, 'phone', phone))
FROM profiles WHERE num_nonnulls(reading, status_emoji, status_text, job_title, department, phone) > 0;

CREATE OR REPLACE TRIGGER profile_change_held BEFORE UPDATE OF reading, status_emoji, status_text, job_title, department, phone ON profiles
  FOR EACH ROW WHEN ((OLD.reading, OLD.status_emoji, OLD.status_text, OLD.job_title, OLD.department, OLD.phone)
    IS DISTINCT FROM (NEW.reading, NEW.status_emoji, NEW.status_text, NEW.job_title, NEW.department, NEW.phone))
  EXECUTE FUNCTION hold_text('profiles', 'user_id');
CREATE OR REPLACE TRIGGER profile_deletion_held BEFORE DELETE ON profiles
  FOR EACH ROW WHEN (num_nonnulls(OLD.reading, OLD.status_emoji, OLD.status_text, OLD.job_title, OLD.department, OLD.phone) > 0)
  EXECUTE FUNCTION hold_text('profiles', 'user_id');
