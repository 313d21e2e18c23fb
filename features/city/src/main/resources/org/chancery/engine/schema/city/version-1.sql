-- Alerts, devices and households. Runs on H2 and PostgreSQL. Times are epoch milliseconds.

-- One row for each read of the twin by a case. JOB_ is the external task that read it.
create table CH_TWIN_ACCESS (
    JOB_ varchar(64) not null,
    CASE_ varchar(64) not null,
    ENTITY_ varchar(4000) not null,
    PURPOSE_ varchar(1000) not null,
    ATTRIBUTES_ varchar(4000) not null,
    AT_ bigint not null,
    primary key (JOB_)
);

-- An alert as it was raised. Its state at any later time is derived from its steps.
create table CH_ALERT (
    ID_ varchar(64) not null,
    RULE_ varchar(64) not null,
    SUBJECT_ varchar(512) not null,
    PRIORITY_ bigint not null,
    VALUE_ varchar(32) not null,
    THRESHOLD_ varchar(32) not null,
    EVIDENCE_ varchar(64) not null,
    SERVICE_ varchar(255) not null,
    CASE_SUBJECT_ varchar(512) not null,
    RAISED_AT_ bigint not null,
    CLEARED_AT_ bigint,
    primary key (ID_)
);
create index CH_ALERT_CLEARED on CH_ALERT (CLEARED_AT_);
create index CH_ALERT_SUBJECT on CH_ALERT (SUBJECT_, RULE_, RAISED_AT_);

create table CH_ALERT_MEMBER (
    ALERT_ varchar(64) not null,
    ORDINAL_ bigint not null,
    DEVICE_ varchar(512) not null,
    AT_ bigint not null,
    primary key (ALERT_, ORDINAL_)
);

-- DETAIL_ is the assignee, the end of a silence or the case number.
create table CH_ALERT_STEP (
    ALERT_ varchar(64) not null,
    ORDINAL_ bigint not null,
    TYPE_ varchar(64) not null,
    AT_ bigint not null,
    BY_ varchar(255) not null,
    REASON_ varchar(1000) not null,
    DETAIL_ varchar(255) not null,
    primary key (ALERT_, ORDINAL_)
);

-- Devices and gateways. ISSUE_ is the hash of the ticket under which the key was issued, or empty after revocation.
-- The key is derived from it and a secret that no table holds. CHANGE_ numbers the records that changed this table.
create table CH_DEVICE (
    ID_ varchar(255) not null,
    GATEWAY_ varchar(255) not null,
    KEYS_ bigint not null,
    ISSUE_ varchar(64) not null,
    CHANGE_ bigint not null,
    BY_ varchar(255) not null,
    AT_ bigint not null,
    primary key (ID_)
);
create index CH_DEVICE_CHANGE on CH_DEVICE (CHANGE_);

-- A device's households, except the first, which has no row. Append-only.
create table CH_TENANCY (
    DEVICE_ varchar(255) not null,
    NUMBER_ bigint not null,
    SINCE_ bigint not null,
    primary key (DEVICE_, NUMBER_)
);
