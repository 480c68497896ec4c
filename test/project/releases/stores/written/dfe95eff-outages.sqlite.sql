CREATE TABLE millrace_meta (version INTEGER NOT NULL, clock INTEGER) STRICT;
INSERT INTO millrace_meta VALUES (3,1799070795430);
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
INSERT INTO millrace_queues VALUES (1,'hooks','{"codec":"json","maxDeliveries":1,"perKey":{"concurrency":null,"whenFailed":"wait"}}',0,25,0,1799071103070.0,'{"restsUntil":0,"starts":[],"turn":24,"heldBack":0}',8,0,0,0,0,0,0,0,8,0,0,64,0,32,1799071101078000,0,0,1799071097286,0,0,0,47668547925102,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (2,'lone','{"codec":"json","maxDeliveries":1}',0,5,0,1799071107144.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,5,1799071102803000,0,0,1799071097298,0,0,0,45782235134440,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (3,'file','{"codec":"json","maxDeliveries":1}',0,3,0,1799071107221.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,3,1799071102837000,0,0,1799071097298,0,0,0,45109169760241,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (4,'bad-rows','{"codec":"json"}',0,1,0,9.0e+999,NULL,1,0,0,0,0,0,0,1,0,0,0,66,66,1,0,0,0,1799071097347,0,0,0,12495360706893,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (5,'staged','{"codec":"json","maxDeliveries":2}',0,1,0,1799071111188.0,NULL,1,0,0,0,0,0,0,0,0,1,0,8,0,1,1799071102854000,0,0,1799071102851,0,0,0,4221639240531,0,0,NULL,0);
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
INSERT INTO millrace_messages VALUES (1,1,'hook 0',1,1799071103071,0,1799071101078,1799071103071,32,0,8,1799071097286,NULL,'drop',1,3,3,'8.esx13MOgTtv8apj5.1799071101078000',1799071101078000,1799071101078,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203022',NULL,'{"lines":[{"at":1799071098222,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071098217000,"written":1}',NULL,NULL,'{"since":1799071097325,"calls":0,"delivery":3}');
INSERT INTO millrace_messages VALUES (2,1,'hook 1',1,1799071103071,0,1799071100078,1799071103071,26,0,8,1799071097286,NULL,'drop',1,3,3,'8.esx13MOgTtv8apj5.1799071100079001',1799071100079001,1799071100079,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203122',NULL,'{"lines":[{"at":1799071098285,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071098283000,"written":1}',NULL,NULL,'{"since":1799071097342,"calls":0,"delivery":3}');
INSERT INTO millrace_messages VALUES (3,1,'hook 2',1,1799071103071,0,1799071100079,1799071103071,31,0,8,1799071097286,NULL,'drop',1,3,3,'8.esx13MOgTtv8apj5.1799071100091000',1799071100091000,1799071100091,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203222',NULL,'{"lines":[{"at":1799071098260,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071098258000,"written":1}',NULL,NULL,'{"since":1799071097347,"calls":0,"delivery":3}');
INSERT INTO millrace_messages VALUES (4,1,'hook 3',1,1799071104070,0,1799071100078,1799071104070,25,0,8,1799071097286,NULL,'drop',1,3,3,'8.esx13MOgTtv8apj5.1799071100079000',1799071100079000,1799071100079,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203322',NULL,'{"lines":[{"at":1799071098264,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071098263000,"written":1}',NULL,NULL,'{"since":1799071097353,"calls":0,"delivery":3}');
INSERT INTO millrace_messages VALUES (5,1,'hook 4',1,1799071103070,0,1799071100078,1799071103070,29,0,8,1799071097286,NULL,'drop',1,3,3,'8.esx13MOgTtv8apj5.1799071100088000',1799071100088000,1799071100088,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203422',NULL,'{"lines":[{"at":1799071097356,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071097353000,"written":1}',NULL,NULL,'{"since":1799071097359,"calls":0,"delivery":3}');
INSERT INTO millrace_messages VALUES (6,1,'hook 5',1,1799071103071,0,1799071100078,1799071103071,30,0,8,1799071097286,NULL,'drop',1,3,3,'8.esx13MOgTtv8apj5.1799071100089000',1799071100089000,1799071100089,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203522',NULL,'{"lines":[{"at":1799071097362,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071097359000,"written":1}',NULL,NULL,'{"since":1799071097363,"calls":0,"delivery":3}');
INSERT INTO millrace_messages VALUES (7,1,'hook 6',1,1799071103071,0,1799071100078,1799071103071,28,0,8,1799071097286,NULL,'drop',1,3,3,'8.esx13MOgTtv8apj5.1799071100086000',1799071100086000,1799071100086,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203622',NULL,'{"lines":[{"at":1799071097366,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071097363000,"written":1}',NULL,NULL,'{"since":1799071097367,"calls":0,"delivery":3}');
INSERT INTO millrace_messages VALUES (8,1,'hook 7',1,1799071103070,0,1799071100078,1799071103070,27,0,8,1799071097286,NULL,'drop',1,3,3,'8.esx13MOgTtv8apj5.1799071100084000',1799071100084000,1799071100084,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203722',NULL,'{"lines":[{"at":1799071097369,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071097367000,"written":1}',NULL,NULL,'{"since":1799071097370,"calls":0,"delivery":3}');
INSERT INTO millrace_messages VALUES (9,2,'lone',1,1799071107144,0,1799071102802,1799071107144,5,0,6,1799071097298,NULL,'drop',1,4,4,'6.M3Q7akQnLw9EyZFD.1799071102803000',1799071102803000,1799071102803,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'226C6F6E6522',NULL,'{"lines":[{"at":1799071102805,"attempt":1,"text":"Millrace waits out an outage of 5 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071102803000,"written":1}',NULL,NULL,'{"since":1799071097342,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (10,3,'file',1,1799071107221,0,1799071102836,1799071107221,3,0,6,1799071097298,NULL,'drop',1,2,2,'6.CMYXustprWPQmZe0.1799071102837000',1799071102837000,1799071102837,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2266696C6522',NULL,'{"lines":[{"at":1799071102840,"attempt":1,"text":"Millrace waits out an outage of 5 s in \"mergeMap\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071102837000,"written":1}','{"json":"\u0000[{\"name\":\"mapParts\",\"among\":[9101403874353],\"at\":0,\"first\":0,\"runs\":[5],\"sum\":193881392683062,\"formula\":2,\"furthest\":5,\"setAside\":1,\"setAsideIds\":[[1,\"40-_ARuUp0yDYg4WjP9TTgTF5E0nb8SfJpS5mY8YwIA\",180559690271587]]}]\n","fence":1799071097326000,"written":5}',NULL,'{"since":1799071097360,"calls":0,"delivery":2}');
INSERT INTO millrace_messages VALUES (11,4,'40-_ARuUp0yDYg4WjP9TTgTF5E0nb8SfJpS5mY8YwIA',0,NULL,0,1799071097347,1799071097347,1,0,66,1799071097347,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'{"millrace-reason":"bad","millrace-queue":"file","millrace-id":"file","millrace-part":"1"}',X'31',NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (12,5,'staged',2,1799071113802,0,1799071102851,1799071102851,1,0,8,1799071102851,NULL,'drop',1,1,0,'8.ENqa6T6Ld_ptET_Y.1799071102854000',1799071102854000,1799071102854,'vm:9301',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2273746167656422',NULL,'{"lines":[{"at":1799071108301,"attempt":1,"text":"Millrace waits out an outage of 5 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799071102854000,"written":1}',NULL,NULL,NULL);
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
INSERT INTO millrace_lines VALUES (1,'anna',25,0,0,8,0,0,NULL,0,0,1799071101078,17,NULL,8,'{"error":"Error: connect ECONNREFUSED 127.0.0.1:443","failures":8,"probeMs":0,"since":1799071097325,"closedUntil":0}');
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
