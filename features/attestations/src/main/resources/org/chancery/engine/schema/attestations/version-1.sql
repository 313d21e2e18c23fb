-- Credentials, presentations, signed documents and the steps that wait for seals or peers. Runs on H2 and PostgreSQL.

-- A credential's place in a status list. OFFER_ is the redeemed offer, CODE_ the document, and ENTRY_ its entry's key hash.
-- Here and below, ATTEMPT_ identifies the call that wrote the row.
create table CH_CREDENTIAL (
  LIST_ integer not null,
  INDEX_ integer not null,
  OFFER_ varchar(22) not null,
  ATTEMPT_ varchar(22) not null,
  CODE_ varchar(22) not null,
  ENTRY_ varchar(43) not null,
  primary key (LIST_, INDEX_)
);
create unique index CH_CREDENTIAL_OFFER on CH_CREDENTIAL (OFFER_);
create index CH_CREDENTIAL_CODE on CH_CREDENTIAL (CODE_);
create index CH_CREDENTIAL_ENTRY on CH_CREDENTIAL (ENTRY_);

-- ID_ is the request's nonce. CASE_ is empty unless an open case uses it. CONTENT_ is encrypted, and empty after that case.
create table CH_PRESENTATION (
  ID_ varchar(43) not null,
  ATTEMPT_ varchar(36) not null,
  PERSON_ varchar(64) not null,
  TYPE_ varchar(255) not null,
  AT_ bigint not null,
  CASE_ varchar(64) not null,
  CONTENT_ varchar(200000) not null,
  primary key (ID_)
);
create index CH_PRESENTATION_PERSON on CH_PRESENTATION (PERSON_);
create index CH_PRESENTATION_CASE on CH_PRESENTATION (CASE_, AT_);

-- The last status list that was fetched from another issuer, whose URL is ISSUER_.
create table CH_STATUS_COPY (
  URI_ varchar(255) not null,
  ISSUER_ varchar(255) not null,
  TOKEN_ varchar(200000) not null,
  primary key (URI_)
);

-- DETAILS_ is JSON, and CONTENT_ the text, encrypted with the keys of the people in it.
create table CH_PREPARED_DOCUMENT (
  CASE_ varchar(64) not null,
  NUMBER_ integer not null,
  DETAILS_ varchar(40000) not null,
  CONTENT_ varchar(200000) not null,
  primary key (CASE_, NUMBER_)
);

-- SIGNER_ is a party's name, or "seal:" and an alias. CONTENT_ is encrypted like the document's.
create table CH_SIGNATURE (
  CASE_ varchar(64) not null,
  NUMBER_ integer not null,
  SIGNER_ varchar(64) not null,
  AT_ bigint not null,
  CONTENT_ varchar(200000) not null,
  primary key (CASE_, NUMBER_, SIGNER_)
);

-- STEP_ is the execution of a waiting step, and DETAILS_ is JSON. COMMITMENT_ is empty if it waits for a seal.
create table CH_ATTESTATION_STEP (
  STEP_ varchar(64) not null,
  CASE_ varchar(64) not null,
  COMMITMENT_ varchar(43) not null,
  DETAILS_ varchar(4000) not null,
  primary key (STEP_)
);
create index CH_ATTESTATION_STEP_CASE on CH_ATTESTATION_STEP (CASE_);
create index CH_ATTESTATION_STEP_COMMITMENT on CH_ATTESTATION_STEP (COMMITMENT_);
