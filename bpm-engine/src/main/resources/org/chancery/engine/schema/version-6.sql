-- Households at devices. Times are milliseconds since 1970 in UTC.

-- Each household that a device has had after its first, which has no row. Rows are only ever added.
create table CH_TENANCY (
    DEVICE_ varchar(255) not null,
    NUMBER_ bigint not null,
    SINCE_ bigint not null,
    primary key (DEVICE_, NUMBER_)
);

-- As CH_ERASURE. Under SALT_ its records name persons and the key; RECORD_ is the newest that tells of it as carried out.
create table CH_TENANCY_ERASURE (
    ID_ varchar(64) not null,
    DEVICE_ varchar(255) not null,
    NUMBER_ bigint not null,
    GROUND_ varchar(64) not null,
    STATE_ varchar(16) not null,
    REQUESTED_BY_ varchar(255) not null,
    REQUESTED_AT_ bigint not null,
    DECIDED_BY_ varchar(255) not null,
    DECIDED_AT_ bigint,
    ERASED_AT_ bigint,
    PURGED_ varchar(1000) not null,
    PENDING_ varchar(1000) not null,
    SALT_ bytea not null,
    RECORD_ varchar(64) not null,
    primary key (ID_)
);
create index CH_TENANCY_ERASURE_DEVICE on CH_TENANCY_ERASURE (DEVICE_);
