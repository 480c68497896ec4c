CREATE TABLE millrace_meta (version INTEGER NOT NULL, clock INTEGER) STRICT;
INSERT INTO millrace_meta VALUES (3,1799519970031);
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
INSERT INTO millrace_queues VALUES (1,'hooks','{"codec":"json","maxDeliveries":1,"perKey":{"concurrency":null,"whenFailed":"wait"}}',0,29,0,1799520622208.0,'{"restsUntil":0,"starts":[],"turn":28,"heldBack":0}',8,0,0,0,0,0,0,0,8,0,0,64,0,36,1799520622016000,0,0,1799520616342,0,0,0,29559257739347,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (2,'lone','{"codec":"json","maxDeliveries":1}',0,5,0,1799520626172.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,5,1799520621933000,0,0,1799520616361,0,0,0,23855702431438,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (3,'file','{"codec":"json","maxDeliveries":1}',0,3,0,1799520626084.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,3,1799520622021000,0,0,1799520616361,0,0,0,62454172308615,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (4,'bad-rows','{"codec":"json"}',0,1,0,9.0e+999,NULL,1,0,0,0,0,0,0,1,0,0,0,66,66,1,0,0,0,1799520616432,0,0,0,59798927798570,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (5,'staged','{"codec":"json","maxDeliveries":2}',0,1,0,1799520630382.0,NULL,1,0,0,0,0,0,0,0,0,1,0,8,0,1,1799520622047000,0,0,1799520622043,0,0,0,4603155492109,0,0,NULL,0,0,0,0);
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
, stack TEXT, log TEXT, cursor TEXT, countsForKey INTEGER, outage TEXT, promotedAttempt INTEGER) STRICT;
INSERT INTO millrace_messages VALUES (1,1,'hook 0',1,1799520622463,0,1799520619790,1799520622463,31,0,8,1799520616342,NULL,'drop',1,3,3,'8.I1aOWLsU5RgfuG_K.1799520619792000',1799520619792000,1799520619792,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203022',NULL,'{"lines":[{"at":1799520617244,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520617240000,"written":1}',NULL,NULL,'{"since":1799520616395,"calls":0,"delivery":3}',NULL);
INSERT INTO millrace_messages VALUES (2,1,'hook 1',1,1799520628591,0,1799520622015,1799520628591,36,0,8,1799520616342,NULL,'drop',1,4,4,'8.I1aOWLsU5RgfuG_K.1799520622016000',1799520622016000,1799520622016,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203122',NULL,'{"lines":[{"at":1799520617280,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520617276000,"written":1}',NULL,NULL,'{"since":1799520616405,"calls":0,"delivery":4}',NULL);
INSERT INTO millrace_messages VALUES (3,1,'hook 2',1,1799520626175,0,1799520621639,1799520626175,35,0,8,1799520616342,NULL,'drop',1,4,4,'8.I1aOWLsU5RgfuG_K.1799520621642000',1799520621642000,1799520621642,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203222',NULL,'{"lines":[{"at":1799520617348,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520617345000,"written":1}',NULL,NULL,'{"since":1799520616426,"calls":0,"delivery":4}',NULL);
INSERT INTO millrace_messages VALUES (4,1,'hook 3',1,1799520627117,0,1799520620944,1799520627117,34,0,8,1799520616342,NULL,'drop',1,4,4,'8.I1aOWLsU5RgfuG_K.1799520620947000',1799520620947000,1799520620947,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203322',NULL,'{"lines":[{"at":1799520617283,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520617276001,"written":1}',NULL,NULL,'{"since":1799520616432,"calls":0,"delivery":4}',NULL);
INSERT INTO millrace_messages VALUES (5,1,'hook 4',1,1799520623374,0,1799520619394,1799520623374,30,0,8,1799520616342,NULL,'drop',1,3,3,'8.I1aOWLsU5RgfuG_K.1799520619397000',1799520619397000,1799520619397,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203422',NULL,'{"lines":[{"at":1799520616437,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520616432000,"written":1}',NULL,NULL,'{"since":1799520616440,"calls":0,"delivery":3}',NULL);
INSERT INTO millrace_messages VALUES (6,1,'hook 5',1,1799520624878,0,1799520620734,1799520624878,33,0,8,1799520616342,NULL,'drop',1,4,4,'8.I1aOWLsU5RgfuG_K.1799520620737000',1799520620737000,1799520620737,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203522',NULL,'{"lines":[{"at":1799520616443,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520616440000,"written":1}',NULL,NULL,'{"since":1799520616449,"calls":0,"delivery":4}',NULL);
INSERT INTO millrace_messages VALUES (7,1,'hook 6',1,1799520622208,0,1799520619878,1799520622208,32,0,8,1799520616342,NULL,'drop',1,3,3,'8.I1aOWLsU5RgfuG_K.1799520619880000',1799520619880000,1799520619880,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203622',NULL,'{"lines":[{"at":1799520616452,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520616449000,"written":1}',NULL,NULL,'{"since":1799520616453,"calls":0,"delivery":3}',NULL);
INSERT INTO millrace_messages VALUES (8,1,'hook 7',1,1799520623044,0,1799520619069,1799520623044,28,0,8,1799520616342,NULL,'drop',1,3,3,'8.I1aOWLsU5RgfuG_K.1799520619071000',1799520619071000,1799520619071,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203722',NULL,'{"lines":[{"at":1799520616456,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520616453000,"written":1}',NULL,NULL,'{"since":1799520616458,"calls":0,"delivery":3}',NULL);
INSERT INTO millrace_messages VALUES (9,2,'lone',1,1799520626172,0,1799520621932,1799520626172,5,0,6,1799520616361,NULL,'drop',1,4,4,'6.MwGoOQbEfVjyvnNn.1799520621933000',1799520621933000,1799520621933,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'226C6F6E6522',NULL,'{"lines":[{"at":1799520621935,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520621933000,"written":1}',NULL,NULL,'{"since":1799520616426,"calls":0,"delivery":4}',NULL);
INSERT INTO millrace_messages VALUES (10,3,'file',1,1799520626084,0,1799520622016,1799520626084,3,0,6,1799520616361,NULL,'drop',1,2,2,'6.SA4QJ8bmWB1y8dl6.1799520622021000',1799520622021000,1799520622021,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2266696C6522',NULL,'{"lines":[{"at":1799520622025,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"mergeMap\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520622021000,"written":1}','{"json":"\u0000[{\"name\":\"mapParts\",\"among\":[9101403874353],\"at\":0,\"first\":0,\"runs\":[5],\"sum\":193881392683062,\"formula\":2,\"furthest\":5,\"setAside\":1,\"setAsideIds\":[[1,\"h90O7OApLwqAt8iZzDoWOuhH0WBt35Rfy-qFSHSk6Wg\",180559690271587]]}]\n","fence":1799520616405000,"written":5}',NULL,'{"since":1799520616448,"calls":0,"delivery":2}',NULL);
INSERT INTO millrace_messages VALUES (11,4,'h90O7OApLwqAt8iZzDoWOuhH0WBt35Rfy-qFSHSk6Wg',0,NULL,0,1799520616432,1799520616432,1,0,66,1799520616432,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'{"millrace-reason":"bad","millrace-queue":"file","millrace-id":"file","millrace-part":"1"}',X'31',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (12,5,'staged',2,1799520633329,0,1799520622043,1799520622043,1,0,8,1799520622043,NULL,'drop',1,1,0,'8.w2Hv9U5tPS7DfWhU.1799520622047000',1799520622047000,1799520622047,'vm:16618',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2273746167656422',NULL,'{"lines":[{"at":1799520627828,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799520622047000,"written":1}',NULL,NULL,NULL,NULL);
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
INSERT INTO millrace_lines VALUES (1,'anna',29,0,0,8,0,0,NULL,0,0,1799520622015,29,NULL,8,'{"error":"Error: connect ECONNREFUSED 127.0.0.1:443","failures":8,"probeMs":0,"since":1799520616395,"closedUntil":0}');
CREATE TABLE millrace_places (
  queue INTEGER NOT NULL,
  key TEXT NOT NULL,
  rank INTEGER NOT NULL,
  place INTEGER NOT NULL,
  arrival INTEGER NOT NULL,
  PRIMARY KEY (queue, key, rank, place, arrival)
) STRICT, WITHOUT ROWID;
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
