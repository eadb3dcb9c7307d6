-- An import inserts mentions, short threads and their followers in their final state, and sets kodama.importing meanwhile.
CREATE OR REPLACE TRIGGER message_mentions_added AFTER INSERT ON message_changes
  FOR EACH ROW WHEN ((NEW.mentions IS NOT NULL OR NEW.deleted OR NEW.rev IS NOT NULL AND NEW.extras -> 'groups' IS NOT NULL)
    AND current_setting('kodama.importing', true) IS DISTINCT FROM 'on')
  EXECUTE FUNCTION note_mentions();

CREATE OR REPLACE TRIGGER thread_started AFTER INSERT ON message_changes
  FOR EACH ROW WHEN (NEW.replies IS NOT NULL AND current_setting('kodama.importing', true) IS DISTINCT FROM 'on')
  EXECUTE FUNCTION update_thread_followers();

CREATE OR REPLACE TRIGGER large_thread_follower_added AFTER INSERT ON thread_followers
  FOR EACH ROW WHEN (NEW.follows AND current_setting('kodama.importing', true) IS DISTINCT FROM 'on')
  EXECUTE FUNCTION list_follower();
