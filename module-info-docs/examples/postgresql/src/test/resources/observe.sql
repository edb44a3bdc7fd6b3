-- What the test adds to schema.sql, to observe the example and to hold its transactions.

-- Without its key, the table shows a period that is recorded twice.
ALTER TABLE report DROP CONSTRAINT report_pkey;

-- The first periods are over already, so the first leader has to catch up.
UPDATE schedule SET period = '200 milliseconds', done_until = now() - INTERVAL '5 seconds';
CREATE TABLE origin AS SELECT done_until AS first_period FROM schedule;

-- Each committed write, in the order of the commits.
CREATE TABLE writes (position BIGINT GENERATED ALWAYS AS IDENTITY, term BIGINT NOT NULL, message BIGINT, backend INT DEFAULT pg_backend_pid(),
  isolation_level TEXT DEFAULT current_setting('transaction_isolation'));

CREATE FUNCTION note_write() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_TABLE_NAME = 'report' THEN
    INSERT INTO writes (term) VALUES (NEW.term);
  ELSE
    INSERT INTO writes (term, message) VALUES (NEW.sent_in_term, NEW.id);
  END IF;
  RETURN NULL;
END $$;

-- Waits while the test holds the advisory lock of a Database.Gate.
CREATE FUNCTION pass_gate() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock_shared(TG_ARGV[0]::BIGINT);
  RETURN NULL;
END $$;

-- Deferred triggers run during the commit, in the order of their names.
CREATE TRIGGER gate AFTER INSERT ON report FOR EACH ROW EXECUTE FUNCTION pass_gate(1);
CREATE TRIGGER gate AFTER UPDATE ON outbox FOR EACH ROW EXECUTE FUNCTION pass_gate(2);
CREATE CONSTRAINT TRIGGER gate_of_commit AFTER INSERT ON report INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION pass_gate(3);
CREATE CONSTRAINT TRIGGER note AFTER INSERT ON report INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note_write();
CREATE CONSTRAINT TRIGGER note AFTER UPDATE ON outbox INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note_write();
