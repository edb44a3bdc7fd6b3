-- For each job, the highest term that has written. Terms of replicas, and terms after a recovery, need 64 bits.
CREATE TABLE fence (job VARCHAR(100) PRIMARY KEY, term BIGINT NOT NULL);
INSERT INTO fence VALUES ('report', 0), ('outbox', 0);

-- All periods before done_until are complete.
CREATE TABLE schedule (job TEXT PRIMARY KEY, period INTERVAL NOT NULL, done_until TIMESTAMPTZ NOT NULL);
INSERT INTO schedule VALUES ('report', '24 hours', date_trunc('day', now(), 'UTC'));

-- The application's tables. Their terms only show which leader wrote a row.
CREATE TABLE orders (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, placed TIMESTAMPTZ NOT NULL DEFAULT now());
CREATE TABLE report (period_start TIMESTAMPTZ PRIMARY KEY, orders BIGINT NOT NULL, term BIGINT NOT NULL);
CREATE TABLE outbox (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, message TEXT NOT NULL, sent_in_term BIGINT);
CREATE INDEX unsent ON outbox (id) WHERE sent_in_term IS NULL;
