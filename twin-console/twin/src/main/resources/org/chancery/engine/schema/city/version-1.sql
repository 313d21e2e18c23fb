-- Devices and households. Runs on H2 and PostgreSQL. Times are epoch milliseconds.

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
create index CH_TWIN_ACCESS_AT on CH_TWIN_ACCESS (AT_);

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
