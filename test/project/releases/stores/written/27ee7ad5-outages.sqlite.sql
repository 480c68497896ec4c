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
INSERT INTO millrace_queues VALUES (1,'hooks','{"codec":"json","maxDeliveries":1,"perKey":{"concurrency":null,"whenFailed":"wait"}}',0,29,0,1799578121136.0,'{"restsUntil":0,"starts":[],"turn":28,"heldBack":0}',8,0,0,0,0,0,0,0,8,0,0,64,0,36,1799578120976000,0,0,1799578115048,0,0,0,37066039435428,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (2,'lone','{"codec":"json","maxDeliveries":1}',0,5,0,1799578124758.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,5,1799578120733000,0,0,1799578115075,0,0,0,65568512723560,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (3,'file','{"codec":"json","maxDeliveries":1}',0,3,0,1799578125591.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,3,1799578121037000,0,0,1799578115075,0,0,0,21275367439946,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (4,'bad-rows','{"codec":"json"}',0,1,0,9.0e+999,NULL,1,0,0,0,0,0,0,1,0,0,0,66,66,1,0,0,0,1799578115175,0,0,0,6973837645387,0,0,NULL,0,0,0,0);
INSERT INTO millrace_queues VALUES (5,'staged','{"codec":"json","maxDeliveries":2}',0,1,0,1799578129403.0,NULL,1,0,0,0,0,0,0,0,0,1,0,8,0,1,1799578121067000,0,0,1799578121062,0,0,0,32845349251194,0,0,NULL,0,0,0,0);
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
INSERT INTO millrace_messages VALUES (1,1,'hook 0',1,1799578123107,0,1799578120465,1799578123107,35,0,8,1799578115048,NULL,'drop',1,4,4,'8.5Ym2LfpUMex7aMa_.1799578120467000',1799578120467000,1799578120467,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203022',NULL,'{"lines":[{"at":1799578116017,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578116013000,"written":1}',NULL,NULL,'{"since":1799578115127,"calls":0,"delivery":4}',NULL,NULL);
INSERT INTO millrace_messages VALUES (2,1,'hook 1',1,1799578123630,0,1799578118315,1799578123630,31,0,8,1799578115048,NULL,'drop',1,3,3,'8.5Ym2LfpUMex7aMa_.1799578118318000',1799578118318000,1799578118318,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203122',NULL,'{"lines":[{"at":1799578116124,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578116122000,"written":1}',NULL,NULL,'{"since":1799578115139,"calls":0,"delivery":3}',NULL,NULL);
INSERT INTO millrace_messages VALUES (3,1,'hook 2',1,1799578122146,0,1799578117739,1799578122146,27,0,8,1799578115048,NULL,'drop',1,3,3,'8.5Ym2LfpUMex7aMa_.1799578117742000',1799578117742000,1799578117742,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203222',NULL,'{"lines":[{"at":1799578116020,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578116013001,"written":1}',NULL,NULL,'{"since":1799578115168,"calls":0,"delivery":3}',NULL,NULL);
INSERT INTO millrace_messages VALUES (4,1,'hook 3',1,1799578125348,0,1799578120973,1799578125348,36,0,8,1799578115048,NULL,'drop',1,4,4,'8.5Ym2LfpUMex7aMa_.1799578120976000',1799578120976000,1799578120976,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203322',NULL,'{"lines":[{"at":1799578116082,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578116079000,"written":1}',NULL,NULL,'{"since":1799578115175,"calls":0,"delivery":4}',NULL,NULL);
INSERT INTO millrace_messages VALUES (5,1,'hook 4',1,1799578121136,0,1799578118677,1799578121136,32,0,8,1799578115048,NULL,'drop',1,3,3,'8.5Ym2LfpUMex7aMa_.1799578118681000',1799578118681000,1799578118681,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203422',NULL,'{"lines":[{"at":1799578115181,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578115175000,"written":1}',NULL,NULL,'{"since":1799578115186,"calls":0,"delivery":3}',NULL,NULL);
INSERT INTO millrace_messages VALUES (6,1,'hook 5',1,1799578126416,0,1799578119978,1799578126416,33,0,8,1799578115048,NULL,'drop',1,4,4,'8.5Ym2LfpUMex7aMa_.1799578119981000',1799578119981000,1799578119981,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203522',NULL,'{"lines":[{"at":1799578115191,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578115186000,"written":1}',NULL,NULL,'{"since":1799578115199,"calls":0,"delivery":4}',NULL,NULL);
INSERT INTO millrace_messages VALUES (7,1,'hook 6',1,1799578124359,0,1799578120418,1799578124359,34,0,8,1799578115048,NULL,'drop',1,4,4,'8.5Ym2LfpUMex7aMa_.1799578120421000',1799578120421000,1799578120421,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203622',NULL,'{"lines":[{"at":1799578115204,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578115199000,"written":1}',NULL,NULL,'{"since":1799578115205,"calls":0,"delivery":4}',NULL,NULL);
INSERT INTO millrace_messages VALUES (8,1,'hook 7',1,1799578122036,0,1799578117913,1799578122036,29,0,8,1799578115048,NULL,'drop',1,3,3,'8.5Ym2LfpUMex7aMa_.1799578117917000',1799578117917000,1799578117917,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203722',NULL,'{"lines":[{"at":1799578115209,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578115205000,"written":1}',NULL,NULL,'{"since":1799578115210,"calls":0,"delivery":3}',NULL,NULL);
INSERT INTO millrace_messages VALUES (9,2,'lone',1,1799578124758,0,1799578120731,1799578124758,5,0,6,1799578115075,NULL,'drop',1,4,4,'6.I0AjlDv7WOsIZMc-.1799578120733000',1799578120733000,1799578120733,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'226C6F6E6522',NULL,'{"lines":[{"at":1799578120736,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578120733000,"written":1}',NULL,NULL,'{"since":1799578115168,"calls":0,"delivery":4}',NULL,NULL);
INSERT INTO millrace_messages VALUES (10,3,'file',1,1799578125591,0,1799578121035,1799578125591,3,0,6,1799578115075,NULL,'drop',1,2,2,'6.tTkX631Tm3gzLgD9.1799578121037000',1799578121037000,1799578121037,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2266696C6522',NULL,'{"lines":[{"at":1799578121043,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"mergeMap\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578121037000,"written":1}','{"json":"\u0000[{\"name\":\"mapParts\",\"among\":[9101403874353],\"at\":0,\"first\":0,\"runs\":[5],\"sum\":193881392683062,\"formula\":2,\"furthest\":5,\"setAside\":1,\"setAsideIds\":[[1,\"9rhhr76KUh7OauCFF0jSpJ1W8PeDvjtqM42ibIBKPhM\",180559690271587]]}]\n","fence":1799578115139000,"written":5}',NULL,'{"since":1799578115197,"calls":0,"delivery":2}',NULL,'{"since":1799578115205,"delivery":2,"after":"outage","error":"Error: connect ECONNREFUSED 127.0.0.1:443","isUntried":true,"isAwaited":true}');
INSERT INTO millrace_messages VALUES (11,4,'9rhhr76KUh7OauCFF0jSpJ1W8PeDvjtqM42ibIBKPhM',0,NULL,0,1799578115175,1799578115175,1,0,66,1799578115175,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'{"millrace-reason":"bad","millrace-queue":"file","millrace-id":"file","millrace-part":"1"}',X'31',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (12,5,'staged',2,1799578132132,0,1799578121062,1799578121062,1,0,8,1799578121062,NULL,'drop',1,1,0,'8.y-YkwpcyptGmQTeG.1799578121067000',1799578121067000,1799578121067,'vm:8887',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2273746167656422',NULL,'{"lines":[{"at":1799578126630,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1799578121067000,"written":1}',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO millrace_lines VALUES (1,'anna',29,0,0,8,0,0,NULL,0,0,1799578120973,30,NULL,8,'{"error":"Error: connect ECONNREFUSED 127.0.0.1:443","failures":8,"probeMs":0,"since":1799578115127,"closedUntil":0}');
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
