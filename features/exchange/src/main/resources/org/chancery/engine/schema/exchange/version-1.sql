-- Endpoints, declarations, exchanges and the totals of feeds. Runs on H2 and PostgreSQL.

-- ACTIVE_ and PROPOSED_ are JSON, or empty. ACCOUNT_ is the person id with which the active endpoint calls offers.
create table CH_ENDPOINT (
  NAME_ varchar(40) not null,
  ACTIVE_ varchar(40000) not null,
  ACCOUNT_ varchar(64) not null,
  PROPOSED_ varchar(40000) not null,
  PROPOSER_ varchar(64) not null,
  primary key (NAME_)
);

-- Every policy that was approved for a peer, so that its old receipts stay valid. HASH_ is that of POLICY_.
create table CH_PEER_POLICY (
  NAME_ varchar(40) not null,
  HASH_ varchar(64) not null,
  POLICY_ varchar(15000) not null,
  primary key (NAME_, HASH_)
);

-- The offers and connectors of the latest version of each pack. PROCESS_ is its main process, and NAME_ the file's name.
create table CH_EXCHANGE_DECLARATION (
  NAME_ varchar(64) not null,
  PROCESS_ varchar(255) not null,
  FILE_ varchar(20000) not null,
  primary key (NAME_, PROCESS_)
);

-- DETAILS_ is JSON: the step of an outbound call, or the record and the result of an inbound one. CONTENT_ has an outbound
-- call's salt and values, encrypted if they concern a person. CASE_ has made the call, or was opened by it; otherwise it is empty.
create table CH_EXCHANGE (
  ENDPOINT_ varchar(40) not null,
  ID_ varchar(64) not null,
  DIRECTION_ varchar(8) not null,
  OPERATION_ varchar(40) not null,
  CASE_ varchar(64) not null,
  STATE_ varchar(16) not null,
  AT_ bigint not null,
  REQUEST_ varchar(64) not null,
  RESPONSE_ varchar(64) not null,
  PEER_RECEIPT_ varchar(300000) not null,
  DETAILS_ varchar(20000) not null,
  CONTENT_ varchar(2000000) not null,
  primary key (ENDPOINT_, ID_, DIRECTION_)
);
create index CH_EXCHANGE_STATE on CH_EXCHANGE (STATE_);
create index CH_EXCHANGE_CASE on CH_EXCHANGE (CASE_);

-- One row for each group in each batch. GROUP_ is a hash of the group's values, and POSITION_ the batch's time and record.
create table CH_FEED_TOTAL (
  FEED_ varchar(40) not null,
  GROUP_ varchar(64) not null,
  POSITION_ varchar(80) not null,
  HASH_ varchar(64) not null,
  TOTALS_ varchar(4000) not null,
  primary key (FEED_, GROUP_, POSITION_)
);
