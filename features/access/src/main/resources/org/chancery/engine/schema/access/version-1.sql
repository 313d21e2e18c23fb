-- Access policies, access logs and consents. Runs on H2 and PostgreSQL.

-- TARGET_ is "register NAME" or "service KEY". PROCESS_ is the main process of the pack that declares the policy.
create table CH_ACCESS_POLICY (
    TARGET_ varchar(300) not null,
    PROCESS_ varchar(255) not null,
    FILE_ varchar(20000) not null,
    DMN_ varchar(200000) not null,
    primary key (TARGET_)
);

-- LOG_ derives from the log's subject key, which also encrypts its rows. Entries are numbered from 1, so the primary key
-- orders concurrent writers.
create table CH_ACCESS_ENTRY (
    LOG_ varchar(64) not null,
    NUMBER_ bigint not null,
    CIPHERTEXT_ varchar(100000) not null,
    primary key (LOG_, NUMBER_)
);

-- Consents that have not been withdrawn. LOG_ is the log of the person's identity number, which has their history.
create table CH_CONSENT (
    LOG_ varchar(64) not null,
    ID_ varchar(64) not null,
    UNTIL_ bigint not null,
    CIPHERTEXT_ varchar(20000) not null,
    primary key (LOG_, ID_)
);
