-- ACTION_ is the next action that a notification asks for, as JSON. REMIND_AT_ is set until its reminder is sent.
alter table CH_NOTIFICATION add column ACTION_ varchar(8000);
alter table CH_NOTIFICATION add column REMIND_AT_ bigint;
create index CH_NOTIFICATION_REMIND on CH_NOTIFICATION (REMIND_AT_);
