-- The workplace. Times are milliseconds since 1970 in UTC.

-- Inboxes


-- Papers


-- Deadlines
alter table CH_CASE add column AT_RISK_AT_ bigint;
alter table CH_CASE add column PAUSED_AT_ bigint;


-- Duties


-- Operations


-- Statistics


-- Notices and ratings


-- Log-ins

