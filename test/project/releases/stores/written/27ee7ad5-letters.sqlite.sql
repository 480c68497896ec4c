CREATE TABLE millrace_meta (version INTEGER NOT NULL, clock INTEGER) STRICT;
INSERT INTO millrace_meta VALUES (3,1799577764481);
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
INSERT INTO millrace_queues VALUES (1,'near','{"codec":"json","retention":{"outcomesMs":3153600000000,"maxOutcomes":1000}}',0,1,0,1799578158394.0,NULL,1,0,1,0,0,0,0,0,0,0,0,0,0,1,1799578128394000,0,1,1799578128376,0,1799574528368,0,24767448797686,0,0,NULL,0,1,0,0);
INSERT INTO millrace_queues VALUES (2,'near-refused','{"codec":"json"}',0,1,0,9.0e+999,NULL,1,0,0,0,0,0,0,1,0,0,0,86,86,1,0,0,0,1799578128421,0,0,0,62606457135031,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (3,'far','{"codec":"json","retention":{"outcomesMs":3153600000000,"maxOutcomes":1000}}',0,1,0,1799578158444.0,NULL,1,1,0,0,0,0,0,0,0,0,0,0,0,1,1799578128444000,0,1,1799578128439,0,1799574528438,0,10114345796811,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (4,'far-refused','{"codec":"json"}',0,1,0,9.0e+999,NULL,1,0,0,0,0,0,0,1,0,0,0,85,85,1,0,0,0,1799578128455,0,0,0,17924508548168,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (5,'half','{"codec":"json","retention":{"outcomesMs":3153600000000,"maxOutcomes":1000}}',0,2,0,1799578158467.0,NULL,2,2,0,0,0,0,0,0,0,0,0,0,0,2,1799578128496000,0,3,1799578128490,0,1799574528464,0,5866335632860,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (6,'half-refused','{"codec":"json"}',0,1,0,9.0e+999,NULL,1,0,0,0,0,0,0,1,0,0,0,86,86,1,0,0,0,1799578128472,0,0,0,64974217631368,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (7,'aged-keys','{"codec":"json","ageing":{"stepMs":3153600000,"cap":65535},"perKey":{"concurrency":null,"whenFailed":"wait"}}',0,4,0,9.0e+999,NULL,4,0,0,0,0,0,0,4,0,0,0,16,16,4,0,0,0,1799578128515,0,0,0,11080113241348,0,0,NULL,0,0,0,0);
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
INSERT INTO millrace_messages VALUES (1,1,'a',5,NULL,3,1799578128376,1799578128376,1,3,8,1799578128376,NULL,'drop',1,1,0,NULL,1799578128394000,1799578128394,NULL,0,0,1,1799578128421,NULL,'Error: no funds',NULL,NULL,X'6E6561722D72656675736564',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (2,2,'aGCDBDxrL37E-1-a7e149ef2624014e',0,NULL,3,1799578128421,1799578128421,1,3,86,1799578128421,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme','{"trace":"t","millrace-reason":"Error: no funds","millrace-attempts":"1","millrace-queue":"near","millrace-id":"a"}',X'3235',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (3,3,'a',4,NULL,3,1799578128439,1799578128439,1,3,8,1799578128439,NULL,'drop',1,1,0,NULL,1799578128444000,1799578128444,NULL,0,0,1,1799578128458,NULL,NULL,NULL,NULL,X'006D6F76656420746F20717565756520226661722D72656675736564223A204572726F723A206E6F2066756E6473',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (4,4,'y0dCAivXD1kvAcxBRe5XchBAQiv-gFubACIDu-WNn_0',0,NULL,3,1799578128455,1799578128455,1,3,85,1799578128455,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme','{"trace":"t","millrace-reason":"Error: no funds","millrace-attempts":"1","millrace-queue":"far","millrace-id":"a"}',X'3235',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (6,6,'R_Y_6_E1wBbTwlYQ5aNZUN-N171Gn5EHM_7LNsPiT1Q',0,NULL,3,1799578128472,1799578128472,1,3,86,1799578128472,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme','{"trace":"t","millrace-reason":"Error: no funds","millrace-attempts":"1","millrace-queue":"half","millrace-id":"a"}',X'3235',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (7,5,'a',4,NULL,3,1799578128490,1799578128490,2,3,8,1799578128490,NULL,'drop',1,1,0,NULL,1799578128496000,1799578128496,NULL,0,0,3,1799578128499,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (8,5,'@returned/HOISN0VQVXs9-OdkHZW1MEdoRdYv_5i4oXZ3xPVMf18',4,NULL,0,0,1799578128490,0,0,0,1799578128490,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,2,1799578128490,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (9,7,'b4',0,NULL,-1,1812192528505,1799578128505,1,4,4,1799578128505,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'b',NULL,X'22623422',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (10,7,'b3',0,NULL,-1,1809038928510,1799578128510,2,3,4,1799578128510,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'b',NULL,X'22623322',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (11,7,'a5',0,NULL,-1,1815346128512,1799578128512,3,5,4,1799578128512,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'a',NULL,X'22613522',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (12,7,'a4',0,NULL,-1,1812192528515,1799578128515,4,4,4,1799578128515,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'a',NULL,X'22613422',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO millrace_lines VALUES (7,'a',1,2,0,0,0,0,NULL,1,-1,1812192528515,4,NULL,0,NULL);
INSERT INTO millrace_lines VALUES (7,'b',1,2,0,0,0,0,NULL,1,-1,1809038928510,2,NULL,0,NULL);
CREATE TABLE millrace_places (
  queue INTEGER NOT NULL,
  key TEXT NOT NULL,
  rank INTEGER NOT NULL,
  place INTEGER NOT NULL,
  arrival INTEGER NOT NULL,
  PRIMARY KEY (queue, key, rank, place, arrival)
) STRICT, WITHOUT ROWID;
INSERT INTO millrace_places VALUES (7,'a',-1,1812192528515,4);
INSERT INTO millrace_places VALUES (7,'a',-1,1815346128512,3);
INSERT INTO millrace_places VALUES (7,'b',-1,1809038928510,2);
INSERT INTO millrace_places VALUES (7,'b',-1,1812192528505,1);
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
