CREATE TABLE millrace_meta (version INTEGER NOT NULL, clock INTEGER) STRICT;
INSERT INTO millrace_meta VALUES (3,1799100937900);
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
, followUpsDueAt INTEGER NOT NULL DEFAULT 0, trimmed INTEGER NOT NULL DEFAULT 0, counted TEXT, keyLimits INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO millrace_queues VALUES (1,'hooks','{"codec":"json","maxDeliveries":1,"perKey":{"concurrency":null,"whenFailed":"wait"}}',0,36,0,1799101375755.0,'{"restsUntil":0,"starts":[],"turn":35,"heldBack":0}',8,0,0,0,0,0,0,0,8,0,0,64,0,43,1799101374781000,0,0,1799101369164,0,0,0,52694940758583,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (2,'lone','{"codec":"json","maxDeliveries":1}',0,5,0,1799101379776.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,5,1799101375009000,0,0,1799101369164,0,0,0,24867255634745,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (3,'file','{"codec":"json","maxDeliveries":1}',0,3,0,1799101379497.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,3,1799101374931000,0,0,1799101369164,0,0,0,46248139429041,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (4,'bad-rows','{"codec":"json"}',0,1,0,9.0e+999,NULL,1,0,0,0,0,0,0,1,0,0,0,66,66,1,0,0,0,1799101369201,0,0,0,9924035803683,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (5,'staged','{"codec":"json","maxDeliveries":2}',0,1,0,1799101383365.0,NULL,1,0,0,0,0,0,0,0,0,1,0,8,0,1,1799101375030000,0,0,1799101375025,0,0,0,10836920555607,0,0,NULL,0);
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
, stack TEXT, log TEXT, cursor TEXT, countsForKey INTEGER, outage TEXT) STRICT;
INSERT INTO millrace_messages VALUES (1,1,'hook 0',1,1799101378728,0,1799101374755,1799101378728,41,0,8,1799101369164,NULL,'drop',1,5,5,'8.3N26IUiErclCNuXS.1799101374779000',1799101374779000,1799101374779,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203022',NULL,'{"lines":[{"at":1799101370043,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101370038000,"written":1}',NULL,NULL,'{"since":1799101369195,"calls":0,"delivery":5}');
INSERT INTO millrace_messages VALUES (2,1,'hook 1',1,1799101378729,0,1799101374755,1799101378729,38,0,8,1799101369164,NULL,'drop',1,5,5,'8.3N26IUiErclCNuXS.1799101374756001',1799101374756001,1799101374756,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203122',NULL,'{"lines":[{"at":1799101370128,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101370123001,"written":1}',NULL,NULL,'{"since":1799101369201,"calls":0,"delivery":5}');
INSERT INTO millrace_messages VALUES (3,1,'hook 2',1,1799101379728,0,1799101374755,1799101379728,37,0,8,1799101369164,NULL,'drop',1,5,5,'8.3N26IUiErclCNuXS.1799101374756000',1799101374756000,1799101374756,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203222',NULL,'{"lines":[{"at":1799101370126,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101370123000,"written":1}',NULL,NULL,'{"since":1799101369204,"calls":0,"delivery":5}');
INSERT INTO millrace_messages VALUES (4,1,'hook 3',1,1799101375755,0,1799101371819,1799101375755,29,0,8,1799101369164,NULL,'drop',1,4,4,'8.3N26IUiErclCNuXS.1799101371822000',1799101371822000,1799101371822,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203322',NULL,'{"lines":[{"at":1799101370121,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101370118000,"written":1}',NULL,NULL,'{"since":1799101369210,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (5,1,'hook 4',1,1799101378728,0,1799101374755,1799101378728,40,0,8,1799101369164,NULL,'drop',1,4,4,'8.3N26IUiErclCNuXS.1799101374777000',1799101374777000,1799101374777,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203422',NULL,'{"lines":[{"at":1799101369214,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101369210000,"written":1}',NULL,NULL,'{"since":1799101369215,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (6,1,'hook 5',1,1799101378728,0,1799101374758,1799101378728,43,0,8,1799101369164,NULL,'drop',1,4,4,'8.3N26IUiErclCNuXS.1799101374781000',1799101374781000,1799101374781,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203522',NULL,'{"lines":[{"at":1799101369217,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101369215000,"written":1}',NULL,NULL,'{"since":1799101369217,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (7,1,'hook 6',1,1799101378728,0,1799101374755,1799101378728,39,0,8,1799101369164,NULL,'drop',1,4,4,'8.3N26IUiErclCNuXS.1799101374776000',1799101374776000,1799101374776,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203622',NULL,'{"lines":[{"at":1799101369219,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101369217000,"written":1}',NULL,NULL,'{"since":1799101369219,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (8,1,'hook 7',1,1799101378728,0,1799101374756,1799101378728,42,0,8,1799101369164,NULL,'drop',1,4,4,'8.3N26IUiErclCNuXS.1799101374780000',1799101374780000,1799101374780,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203722',NULL,'{"lines":[{"at":1799101369221,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101369219000,"written":1}',NULL,NULL,'{"since":1799101369222,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (9,2,'lone',1,1799101379776,0,1799101375008,1799101379776,5,0,6,1799101369164,NULL,'drop',1,4,4,'6.HcyVqN0e_y0cyqof.1799101375009000',1799101375009000,1799101375009,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'226C6F6E6522',NULL,'{"lines":[{"at":1799101375011,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101375009000,"written":1}',NULL,NULL,'{"since":1799101369196,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (10,3,'file',1,1799101379497,0,1799101374929,1799101379497,3,0,6,1799101369164,NULL,'drop',1,2,2,'6._TLnxKpJcSaoSZ86.1799101374931000',1799101374931000,1799101374931,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2266696C6522',NULL,'{"lines":[{"at":1799101374937,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"mergeMap\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101374931000,"written":1}','{"json":"\u0000[{\"name\":\"mapParts\",\"among\":[9101403874353],\"at\":0,\"first\":0,\"runs\":[5],\"sum\":193881392683062,\"formula\":2,\"furthest\":5,\"setAside\":1,\"setAsideIds\":[[1,\"Ji1a6z5O0f21S_Cl30yebPtHpMzC2laravu_1s3GuzM\",180559690271587]]}]\n","fence":1799101369178000,"written":5}',NULL,'{"since":1799101369210,"calls":0,"delivery":2}');
INSERT INTO millrace_messages VALUES (11,4,'Ji1a6z5O0f21S_Cl30yebPtHpMzC2laravu_1s3GuzM',0,NULL,0,1799101369201,1799101369201,1,0,66,1799101369201,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'{"millrace-reason":"bad","millrace-queue":"file","millrace-id":"file","millrace-part":"1"}',X'31',NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (12,5,'staged',2,1799101386110,0,1799101375025,1799101375025,1,0,8,1799101375025,NULL,'drop',1,1,0,'8.c5tCQSZH86l_yP1V.1799101375030000',1799101375030000,1799101375030,'vm:16405',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2273746167656422',NULL,'{"lines":[{"at":1799101380610,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799101375030000,"written":1}',NULL,NULL,NULL);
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
INSERT INTO millrace_lines VALUES (1,'anna',36,0,0,8,0,0,NULL,0,0,1799101374758,34,NULL,8,'{"error":"Error: connect ECONNREFUSED 127.0.0.1:443","failures":8,"probeMs":0,"since":1799101369195,"closedUntil":0}');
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
