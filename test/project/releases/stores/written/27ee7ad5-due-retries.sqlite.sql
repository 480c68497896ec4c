CREATE TABLE millrace_meta (version INTEGER NOT NULL, clock INTEGER) STRICT;
INSERT INTO millrace_meta VALUES (3,1799577764482);
CREATE TABLE millrace_queues (
  id INTEGER PRIMARY KEY,
  name TEXT NOT NULL UNIQUE,
  settings TEXT NOT NULL DEFAULT '{}',
  isPaused INTEGER NOT NULL DEFAULT 0,
  wakes INTEGER NOT NULL DEFAULT 0,
  cancels INTEGER NOT NULL DEFAULT 0,
  nextDueAt REAL NOT NULL DEFAULT 9e999,
  gate TEXT,
  enqueued INTEGER NOT NULL DEFAULT 0,
  acked INTEGER NOT NULL DEFAULT 0,
  forwarded INTEGER NOT NULL DEFAULT 0,
  purged INTEGER NOT NULL DEFAULT 0,
  expired INTEGER NOT NULL DEFAULT 0,
  cancelled INTEGER NOT NULL DEFAULT 0,
  dropped INTEGER NOT NULL DEFAULT 0,
  ready INTEGER NOT NULL DEFAULT 0,
  delayed INTEGER NOT NULL DEFAULT 0,
  claimed INTEGER NOT NULL DEFAULT 0,
  dead INTEGER NOT NULL DEFAULT 0,
  bytes INTEGER NOT NULL DEFAULT 0,
  readyBytes INTEGER NOT NULL DEFAULT 0,
  arrivals INTEGER NOT NULL DEFAULT 0,
  fence INTEGER NOT NULL DEFAULT 0,
  deaths INTEGER NOT NULL DEFAULT 0,
  ends INTEGER NOT NULL DEFAULT 0,
  latestArrivalAt INTEGER NOT NULL DEFAULT 0,
  forgotten INTEGER NOT NULL DEFAULT 0,
  forgottenBefore INTEGER NOT NULL DEFAULT 0,
  missed INTEGER NOT NULL DEFAULT 0,
  generation INTEGER NOT NULL DEFAULT 0
, followUpsDueAt INTEGER NOT NULL DEFAULT 0, trimmed INTEGER NOT NULL DEFAULT 0, counted TEXT, keyLimits INTEGER NOT NULL DEFAULT 0, failed INTEGER NOT NULL DEFAULT 0, pauses INTEGER NOT NULL DEFAULT 0, endedRetries INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO millrace_queues VALUES (1,'due','{"codec":"json","perKey":{"concurrency":null,"whenFailed":"wait"}}',0,4,0,4953178132093.0,'{"restsUntil":0,"starts":[],"turn":1,"heldBack":0}',3,0,0,0,0,0,0,2,1,0,0,26,19,3,1799578132011000,0,0,1799578131987,0,0,0,30095921512806,0,0,NULL,0,2,0,1);
INSERT INTO millrace_queues VALUES (2,'expired','{"codec":"json"}',0,2,0,1799578137100.0,NULL,1,0,0,0,0,0,0,0,1,0,0,9,0,2,1799578132101000,0,0,1799578132100,0,0,0,48619049103605,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (3,'dropped','{"codec":"json"}',0,2,0,1799578137107.0,NULL,1,0,0,0,0,0,0,0,1,0,0,9,0,2,1799578132108000,0,0,1799578132107,0,0,0,64744314136873,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (4,'crashed','{"codec":"json","maxDeliveries":1}',0,1,0,1799578137113.0,NULL,1,0,0,0,0,0,0,0,0,1,0,9,0,1,1799578132113000,0,0,1799578132112,0,0,0,54924505389486,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (5,'limited','{"codec":"json"}',0,2,0,1799578133055.0,NULL,1,0,0,0,0,0,0,0,1,0,0,9,0,2,1799578132132000,0,0,1799578132117,0,0,0,46311630830409,0,0,NULL,0,0,0,0);
CREATE TABLE millrace_messages (
  seq INTEGER PRIMARY KEY,
  queue INTEGER NOT NULL,
  id TEXT NOT NULL,
  state INTEGER NOT NULL,
  dueAt INTEGER,
  rank INTEGER NOT NULL,
  place INTEGER NOT NULL,
  arrivedAt INTEGER NOT NULL,
  arrival INTEGER NOT NULL,
  priority INTEGER NOT NULL,
  size INTEGER NOT NULL,
  enqueuedAt INTEGER NOT NULL,
  ttlMs INTEGER,
  whenExpired TEXT NOT NULL,
  attempt INTEGER NOT NULL,
  deliveryCount INTEGER NOT NULL,
  returns INTEGER NOT NULL,
  token TEXT,
  fence INTEGER,
  claimedAt INTEGER,
  consumer TEXT,
  isAtMostOnce INTEGER,
  isCancelRequested INTEGER,
  endNumber INTEGER,
  endedAt INTEGER,
  attempts INTEGER,
  reason TEXT,
  errors TEXT,
  progress BLOB,
  result BLOB,
  key TEXT,
  headers TEXT,
  bytes BLOB
, stack TEXT, log TEXT, cursor TEXT, countsForKey INTEGER, outage TEXT, promotedAttempt INTEGER, retryMark TEXT) STRICT;
INSERT INTO millrace_messages VALUES (1,1,'cured',0,NULL,0,1799578131987,1799578131987,1,0,7,1799578131987,NULL,'drop',2,1,0,'7.YJyzreXEWb3zGER0.1799578132000000',1799578132000000,1799578132000,'vm:9125',0,0,NULL,NULL,NULL,NULL,'["attempt 1 failed"]',NULL,NULL,'cured',NULL,X'22637572656422',NULL,NULL,NULL,NULL,NULL,2,NULL);
INSERT INTO millrace_messages VALUES (2,1,'lost cause',0,NULL,0,1799578131987,1799578131987,2,0,12,1799578131987,NULL,'drop',2,1,0,'12.YJyzreXEWb3zGER0.1799578132011000',1799578132011000,1799578132011,'vm:9125',0,0,NULL,NULL,NULL,NULL,'["attempt 1 failed"]',NULL,NULL,'lost cause',NULL,X'226C6F737420636175736522',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (3,1,'later',1,4953178132093,0,0,4953178132093,3,0,7,1799578132093,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'k',NULL,X'226C6174657222',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (4,2,'a',1,1799578137100,0,1799578132100,1799578137100,2,0,9,1799578132100,5000,'drop',1,1,1,'9.expirer~.1799578132101000',1799578132101000,1799578132101,'c',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'226578706972656422',NULL,NULL,NULL,NULL,'{"since":1799578132103,"calls":1,"delivery":1,"expiresAt":1799578137100,"error":"Outage: 503"}',NULL,NULL);
INSERT INTO millrace_messages VALUES (5,3,'a',1,1799578137107,0,1799578132107,1799578137107,2,0,9,1799578132107,5000,'always-drop',1,1,1,'9.expirer~.1799578132108000',1799578132108000,1799578132108,'c',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2264726F7070656422',NULL,NULL,NULL,NULL,'{"since":1799578132109,"calls":1,"delivery":1,"expiresAt":1799578137107,"error":"Outage: 503"}',NULL,NULL);
INSERT INTO millrace_messages VALUES (6,4,'a',2,1799578137113,0,1799578132112,1799578132112,1,0,9,1799578132112,NULL,'drop',1,1,0,'9.expirer~.1799578132113000',1799578132113000,1799578132113,'c',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'226372617368656422',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (7,5,'a',1,1799578133055,0,1799578132117,1799578133055,2,0,9,1799578132117,NULL,'drop',1,1,1,'9.tjmEm5h7wQVKqIAb~.1799578132132000',1799578132132000,1799578132132,'vm:9125',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'227265667573656422',NULL,NULL,NULL,NULL,'{"since":1799578132151,"calls":0,"delivery":1}',NULL,'{"since":1799578132144,"delivery":1,"after":"outage","error":"Error: connect ECONNREFUSED","isUntried":true,"forMs":3153600000000}');
CREATE TABLE millrace_lines (
  queue INTEGER NOT NULL,
  key TEXT NOT NULL,
  turn INTEGER NOT NULL,
  ready INTEGER NOT NULL,
  claimed INTEGER NOT NULL,
  waiting INTEGER NOT NULL,
  isPaused INTEGER NOT NULL,
  restsUntil INTEGER NOT NULL,
  starts TEXT,
  isOpen INTEGER NOT NULL,
  rank INTEGER NOT NULL,
  place INTEGER NOT NULL,
  arrival INTEGER NOT NULL,
  dueAt REAL, stalled INTEGER NOT NULL DEFAULT 0, outage TEXT,
  PRIMARY KEY (queue, key)
) STRICT, WITHOUT ROWID;
INSERT INTO millrace_lines VALUES (1,'cured',2,1,0,0,0,0,NULL,1,0,1799578131987,1,NULL,0,NULL);
INSERT INTO millrace_lines VALUES (1,'lost cause',2,1,0,0,0,0,NULL,1,0,1799578131987,2,NULL,0,NULL);
CREATE TABLE millrace_places (
  queue INTEGER NOT NULL,
  key TEXT NOT NULL,
  rank INTEGER NOT NULL,
  place INTEGER NOT NULL,
  arrival INTEGER NOT NULL,
  PRIMARY KEY (queue, key, rank, place, arrival)
) STRICT, WITHOUT ROWID;
INSERT INTO millrace_places VALUES (1,'cured',0,1799578131987,1);
INSERT INTO millrace_places VALUES (1,'lost cause',0,1799578131987,2);
CREATE UNIQUE INDEX millrace_by_id ON millrace_messages (queue, id);
CREATE INDEX millrace_ready ON millrace_messages (queue, rank, place, arrival) WHERE state = 0;
CREATE INDEX millrace_oldest ON millrace_messages (queue, arrivedAt, arrival) WHERE state = 0 AND rank <> 0;
CREATE INDEX millrace_due ON millrace_messages (queue, state, dueAt, arrival) WHERE dueAt IS NOT NULL;
CREATE INDEX millrace_dead ON millrace_messages (queue, endNumber) WHERE state = 3;
CREATE INDEX millrace_ended ON millrace_messages (queue, endNumber) WHERE state > 3;
CREATE INDEX millrace_open_lines ON millrace_lines (queue, rank, turn, place, arrival) WHERE isOpen = 1;
CREATE INDEX millrace_due_lines ON millrace_lines (queue, dueAt) WHERE dueAt IS NOT NULL;
CREATE TABLE millrace_additions (number INTEGER PRIMARY KEY) STRICT;
INSERT INTO millrace_additions VALUES (1);
INSERT INTO millrace_additions VALUES (2);
INSERT INTO millrace_additions VALUES (3);
INSERT INTO millrace_additions VALUES (4);
INSERT INTO millrace_additions VALUES (5);
INSERT INTO millrace_additions VALUES (6);
INSERT INTO millrace_additions VALUES (7);
INSERT INTO millrace_additions VALUES (8);
INSERT INTO millrace_additions VALUES (9);
INSERT INTO millrace_additions VALUES (10);
INSERT INTO millrace_additions VALUES (11);
INSERT INTO millrace_additions VALUES (12);
INSERT INTO millrace_additions VALUES (13);
INSERT INTO millrace_additions VALUES (14);
INSERT INTO millrace_additions VALUES (15);
CREATE TABLE millrace_reclaims (
  queue INTEGER NOT NULL,
  cancels INTEGER NOT NULL,
  id TEXT NOT NULL,
  PRIMARY KEY (queue, cancels, id)
) STRICT, WITHOUT ROWID;
CREATE TABLE millrace_history (
  queue INTEGER NOT NULL,
  number INTEGER NOT NULL,
  endedAt INTEGER NOT NULL,
  id TEXT NOT NULL,
  key TEXT,
  details TEXT NOT NULL,
  result BLOB,
  bytes BLOB,
  PRIMARY KEY (queue, number)
) STRICT;
CREATE INDEX millrace_history_by_id ON millrace_history (queue, id, number);
CREATE INDEX millrace_history_by_key ON millrace_history (queue, key, number) WHERE key IS NOT NULL;
CREATE TRIGGER millrace_history_removal AFTER DELETE ON millrace_queues
  BEGIN DELETE FROM millrace_history WHERE queue = old.id; END;
CREATE INDEX millrace_untried ON millrace_messages (queue, key) WHERE countsForKey = 1 AND state = 1 AND deliveryCount = 0;
CREATE INDEX millrace_backlogs ON millrace_lines (queue, ready DESC, key) WHERE ready > 1 AND key <> '';
CREATE TABLE millrace_bookings (
  name TEXT NOT NULL,
  key TEXT NOT NULL,
  expiresAt REAL NOT NULL,
  state TEXT NOT NULL,
  PRIMARY KEY (name, key)
) STRICT;
CREATE INDEX millrace_bookings_by_expiry ON millrace_bookings (expiresAt);
CREATE INDEX millrace_failing ON millrace_lines (queue) WHERE outage IS NOT NULL;
CREATE TABLE millrace_key_limits (
  queue INTEGER NOT NULL,
  key TEXT NOT NULL,
  limits TEXT NOT NULL,
  PRIMARY KEY (queue, key)
) STRICT, WITHOUT ROWID;
CREATE TRIGGER millrace_key_limits_removal AFTER DELETE ON millrace_queues
  BEGIN DELETE FROM millrace_key_limits WHERE queue = old.id; END;
CREATE TRIGGER millrace_key_ageing AFTER UPDATE OF settings ON millrace_queues
  WHEN new.settings <> old.settings
    AND json_extract(old.settings, '$.ageing') IS NOT NULL
    AND json_extract(new.settings, '$.ageing') IS NULL
    AND EXISTS (SELECT 1 FROM millrace_places WHERE queue = new.id AND rank = -1)
  BEGIN SELECT RAISE(ABORT, 'only Millrace 0.12.0 or later can end the ageing of a queue whose keys take turns'); END;
CREATE INDEX millrace_retries ON millrace_messages (queue, dueAt, arrival) WHERE state = 1 AND attempt > 1;
CREATE INDEX millrace_paused ON millrace_lines (queue) WHERE isPaused = 1;
CREATE INDEX millrace_due_retries ON millrace_messages (queue, arrivedAt, arrival)
  WHERE state = 0 AND attempt > 1 AND promotedAttempt IS NOT attempt;
