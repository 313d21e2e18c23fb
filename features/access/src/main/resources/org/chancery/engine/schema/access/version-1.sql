-- Access policies, access logs, consents and vaults. Runs on H2 and PostgreSQL.

-- TARGET_ is "register NAME" or "service KEY". PROCESS_ is the main process of the pack that declares the policy.
create table CH_ACCESS_POLICY (
    TARGET_ varchar(300) not null,
    PROCESS_ varchar(255) not null,
    FILE_ varchar(20000) not null,
    DMN_ varchar(200000) not null,
    primary key (TARGET_)
);

-- LOG_ derives from the log's subject key, which also encrypts its rows. Entries are numbered from 1, so the primary key
-- orders concurrent writers. AT_ is the start of the day, and never decreases within a log, so expiry leaves no gap.
create table CH_ACCESS_ENTRY (
    LOG_ varchar(64) not null,
    NUMBER_ bigint not null,
    AT_ bigint not null,
    CIPHERTEXT_ varchar(100000) not null,
    primary key (LOG_, NUMBER_)
);
create index CH_ACCESS_ENTRY_AT on CH_ACCESS_ENTRY (AT_, LOG_, NUMBER_);

-- Consents that have not been withdrawn. LOG_ is the log of the person's identity number, which has their history.
create table CH_CONSENT (
    LOG_ varchar(64) not null,
    ID_ varchar(64) not null,
    UNTIL_ bigint not null,
    CIPHERTEXT_ varchar(20000) not null,
    primary key (LOG_, ID_)
);

-- NAME_ derives from the subject keys of the vault and of its owner, which also encrypt its rows. PARTS_ counts the
-- records with parts of its files, because a transaction that changes no row writes no record.
create table CH_VAULT (
    NAME_ varchar(64) not null,
    PARTS_ bigint not null,
    CIPHERTEXT_ varchar(200) not null,
    primary key (NAME_)
);

-- An item's file is not here, but in the records that its row lists.
create table CH_VAULT_ITEM (
    VAULT_ varchar(64) not null,
    ID_ varchar(64) not null,
    CIPHERTEXT_ varchar(8000) not null,
    primary key (VAULT_, ID_)
);

-- The HPKE key to which people seal what they share with a department.
create table CH_DEPARTMENT_KEY (
    DEPARTMENT_ varchar(255) not null,
    PUBLIC_KEY_ varchar(100) not null,
    primary key (DEPARTMENT_)
);
