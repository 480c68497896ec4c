CREATE TABLE millrace_meta (version INTEGER NOT NULL) STRICT;
INSERT INTO millrace_meta VALUES (2);
CREATE TABLE millrace_queues (
  id INTEGER PRIMARY KEY,
  name TEXT NOT NULL UNIQUE,
  settings TEXT NOT NULL,
  paused INTEGER NOT NULL DEFAULT 0,
  ready INTEGER NOT NULL DEFAULT 0,
  delayed INTEGER NOT NULL DEFAULT 0,
  claimed INTEGER NOT NULL DEFAULT 0,
  dead INTEGER NOT NULL DEFAULT 0,
  bytes INTEGER NOT NULL DEFAULT 0,
  readyBytes INTEGER NOT NULL DEFAULT 0,
  outcomes INTEGER NOT NULL DEFAULT 0,
  enqueuedTotal INTEGER NOT NULL DEFAULT 0,
  ackedTotal INTEGER NOT NULL DEFAULT 0,
  forwardedTotal INTEGER NOT NULL DEFAULT 0,
  purgedTotal INTEGER NOT NULL DEFAULT 0,
  expiredTotal INTEGER NOT NULL DEFAULT 0,
  cancelledTotal INTEGER NOT NULL DEFAULT 0,
  droppedTotal INTEGER NOT NULL DEFAULT 0,
  arrivals INTEGER NOT NULL DEFAULT 0,
  latestArrivalAt INTEGER NOT NULL DEFAULT 0,
  fences INTEGER NOT NULL DEFAULT 0,
  deaths INTEGER NOT NULL DEFAULT 0,
  ends INTEGER NOT NULL DEFAULT 0,
  wakes INTEGER NOT NULL DEFAULT 0,
  cancels INTEGER NOT NULL DEFAULT 0,
  reranked INTEGER
) STRICT;
INSERT INTO millrace_queues VALUES (1,'a','{"codec":"json"}',0,1,0,0,0,6,6,0,1,0,0,0,0,0,0,1,1798268789650,0,0,0,1,0,NULL);
INSERT INTO millrace_queues VALUES (2,'@topic/b','{"codec":"json"}',0,1,0,0,0,6,6,0,1,0,0,0,0,0,0,1,1798268789663,0,0,0,1,0,NULL);
CREATE TABLE millrace_messages (
  seq INTEGER PRIMARY KEY,
  queue INTEGER NOT NULL,
  id TEXT NOT NULL,
  state INTEGER NOT NULL,
  rank INTEGER NOT NULL,
  place INTEGER NOT NULL,
  arrival INTEGER NOT NULL,
  arrivedAt INTEGER NOT NULL,
  priority INTEGER NOT NULL,
  size INTEGER NOT NULL,
  enqueuedAt INTEGER NOT NULL,
  ttlMs INTEGER,
  buryExpired INTEGER NOT NULL DEFAULT 0,
  expiresAt INTEGER,
  attempt INTEGER NOT NULL DEFAULT 1,
  deliveryCount INTEGER NOT NULL DEFAULT 0,
  fence INTEGER NOT NULL DEFAULT 0,
  leaseAt INTEGER,
  consumer TEXT,
  taken INTEGER NOT NULL DEFAULT 0,
  cancelRequested INTEGER NOT NULL DEFAULT 0,
  attempts INTEGER,
  reason TEXT,
  errors TEXT,
  endNumber INTEGER,
  endedAt INTEGER,
  result BLOB,
  progress BLOB,
  key TEXT,
  headers TEXT,
  bytes BLOB
) STRICT;
INSERT INTO millrace_messages VALUES (1,1,'fine',0,0,1798268789650,1,1798268789650,0,6,1798268789650,NULL,0,NULL,1,0,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2266696E6522');
INSERT INTO millrace_messages VALUES (2,2,'fine',0,0,1798268789663,1,1798268789663,0,6,1798268789663,NULL,0,NULL,1,0,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2266696E6522');
CREATE UNIQUE INDEX millrace_by_id ON millrace_messages (queue, id);
CREATE INDEX millrace_ready ON millrace_messages (queue, rank, place, arrival) WHERE state = 0;
CREATE INDEX millrace_delayed ON millrace_messages (queue, arrivedAt, arrival) WHERE state = 1;
CREATE INDEX millrace_claimed ON millrace_messages (queue, leaseAt) WHERE state = 2;
CREATE INDEX millrace_dead ON millrace_messages (queue, endNumber) WHERE state = 3;
CREATE INDEX millrace_ended ON millrace_messages (queue, endNumber) WHERE state > 3;
CREATE INDEX millrace_expiring ON millrace_messages (queue, expiresAt) WHERE state < 2 AND expiresAt IS NOT NULL;
CREATE INDEX millrace_aged ON millrace_messages (queue, priority, arrivedAt) WHERE state = 0 AND rank = -1;
