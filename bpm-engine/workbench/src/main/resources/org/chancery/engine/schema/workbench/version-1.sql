-- Model drafts and releases. Runs on H2 and PostgreSQL. Times are epoch milliseconds.

-- Working copies of services. BASE_ is the version that the draft started from, or null for a new service.
create table CH_MODEL_DRAFT (
    ID_ varchar(32) not null,
    SERVICE_ varchar(255) not null,
    TITLE_ varchar(255) not null,
    BASE_ integer,
    STATE_ varchar(16) not null,
    EDITOR_ varchar(255) not null,
    REVISION_ integer not null,
    CHANGED_AT_ bigint not null,
    primary key (ID_)
);

create table CH_MODEL_REVISION (
    DRAFT_ varchar(32) not null,
    NUMBER_ integer not null,
    AT_ bigint not null,
    BY_ varchar(255) not null,
    NAME_ varchar(255) not null,
    RESTORED_ integer,
    primary key (DRAFT_, NUMBER_)
);

-- The files that a revision changed. HASH_ is null for a removed file.
create table CH_MODEL_CHANGE (
    DRAFT_ varchar(32) not null,
    NUMBER_ integer not null,
    FILE_ varchar(255) not null,
    HASH_ varchar(43),
    primary key (DRAFT_, NUMBER_, FILE_)
);

-- File contents by hash: UTF-8, deflated.
create table CH_MODEL_TEXT (
    HASH_ varchar(43) not null,
    DEFLATED_ bytea not null,
    primary key (HASH_)
);

create table CH_MODEL_COMMENT (
    DRAFT_ varchar(32) not null,
    ID_ varchar(32) not null,
    ORDINAL_ integer not null,
    FILE_ varchar(255) not null,
    ELEMENT_ varchar(255) not null,
    TEXT_ varchar(4000) not null,
    BY_ varchar(255) not null,
    AT_ bigint not null,
    REVISION_ integer not null,
    RESOLVED_BY_ varchar(255),
    primary key (DRAFT_, ID_)
);

-- Release proposals. TERMS_ and EVIDENCE_ are JSON. Both times are set on approval.
create table CH_RELEASE (
    ID_ varchar(32) not null,
    ORDINAL_ bigint not null,
    DRAFT_ varchar(32) not null,
    SERVICE_ varchar(255) not null,
    STATE_ varchar(16) not null,
    TERMS_ varchar(20000) not null,
    EVIDENCE_ varchar(60000) not null,
    DUE_AT_ bigint,
    MIGRATE_AT_ bigint,
    VERSION_ integer,
    primary key (ID_)
);
create index CH_RELEASE_STATE on CH_RELEASE (STATE_);

create table CH_RELEASE_STEP (
    RELEASE_ varchar(32) not null,
    STATE_ varchar(16) not null,
    BY_ varchar(255) not null,
    ORG_ varchar(64) not null,
    ROLE_ varchar(32) not null,
    AT_ bigint not null,
    REASON_ varchar(1000) not null,
    RECORD_ varchar(32) not null,
    primary key (RELEASE_, STATE_)
);

-- BY_ is empty if the user is unknown.
create table CH_REFUSED_DEPLOYMENT (
    RECORD_ varchar(32) not null,
    BY_ varchar(255) not null,
    ENTRY_POINT_ varchar(16) not null,
    AT_ bigint not null,
    primary key (RECORD_)
);
create index CH_REFUSED_DEPLOYMENT_AT on CH_REFUSED_DEPLOYMENT (AT_);
