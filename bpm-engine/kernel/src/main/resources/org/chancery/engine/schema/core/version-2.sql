-- When a decision stopped the legal clock of a case that is still open, in epoch milliseconds.
alter table CH_CASE add column CLOCK_STOPPED_AT_ bigint;
