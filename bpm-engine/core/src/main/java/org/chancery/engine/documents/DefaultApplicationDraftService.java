package org.chancery.engine.documents;

import java.sql.Connection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.cases.ApplicationDraftService;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.workbench.DraftService.Draft;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Stores application drafts in {@code CH_APPLICATION_DRAFT}. The service's key is encrypted with the values. */
public final class DefaultApplicationDraftService implements ApplicationDraftService {

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    /** The key store remembers every erased key, so new drafts are limited more tightly than saves. */
    private static final int NEW_DRAFTS_PER_HOUR = 10;

    private record Content(String service, Map<String, Object> values) {}

    private record StoredDraft(String keyId, Draft draft) {}

    private final DocumentContext context;
    private final WriteRateLimiter rateLimiter;
    private final WriteRateLimiter newDrafts;

    DefaultApplicationDraftService(DocumentContext context, WriteRateLimiter rateLimiter) {
        this.context = context;
        this.rateLimiter = rateLimiter;
        this.newDrafts = new WriteRateLimiter(context.clock(), NEW_DRAFTS_PER_HOUR, "document.rate-limited");
    }

    @Override
    public List<Draft> list(Actor actor) {
        return context.transactions().run(connection -> load(connection, actor)).stream()
                .map(StoredDraft::draft)
                .toList();
    }

    @Override
    public void save(Actor actor, String service, Map<String, Object> values) {
        UUID commandId = CommandIdContext.nextOrRandom();
        context.models().requireLatestActive(service);
        byte[] json = TaskDraftStore.toJson(new Content(service, values));
        if (json.length > TaskDraftStore.MAX_JSON_BYTES) {
            throw new NotPermitted("document.draft-too-long", Map.of());
        }
        rateLimiter.acquire(actor.personId(), Math.ceilDiv(json.length, TaskDraftStore.BYTES_PER_PERMIT));
        String keyId = context.transactions().run(connection -> load(connection, actor, service)).stream()
                .findFirst()
                .map(StoredDraft::keyId)
                .orElseGet(() -> {
                    newDrafts.acquire(actor.personId(), 1);
                    return "draft-" + UUID.randomUUID();
                });
        JointSubjectKey key =
                new JointSubjectKey(new CaseKeyProvider(context.keys()).getOrCreate(List.of(actor.personId(), keyId)));
        context.runAs(actor, commandId, connection -> {
            expire(connection, actor, service);
            Jdbc.update(connection, "delete from CH_APPLICATION_DRAFT where KEY_ID_ = ?", keyId);
            Jdbc.update(
                    connection,
                    "insert into CH_APPLICATION_DRAFT (KEY_ID_, PERSON_ID_, CIPHERTEXT_, EXPIRES_AT_)"
                            + " values (?, ?, ?, ?)",
                    keyId,
                    actor.personId(),
                    key.encrypt(actor.personId(), json),
                    context.clock().instant().plus(RETENTION));
            context.recordWithoutCase(connection, "draft-saved");
        });
    }

    @Override
    public void delete(Actor actor, String service) {
        context.runAs(actor, CommandIdContext.nextOrRandom(), connection -> {
            if (expire(connection, actor, service)) {
                context.recordWithoutCase(connection, "draft-saved");
            }
        });
    }

    /**
     * Erases the keys of the drafts that ended before the current hour, then their rows. Runs on the leader. An erasure
     * rewrites the key store, so it is done in hourly batches.
     */
    public void eraseExpired() {
        List<String> keyIds = context.transactions()
                .run(connection -> Jdbc.strings(
                        connection,
                        "select KEY_ID_ from CH_APPLICATION_DRAFT where EXPIRES_AT_ < ?"
                                + OwnedRows.andPerson(connection, "CH_APPLICATION_DRAFT.PERSON_ID_") + " limit ?",
                        context.clock().instant().truncatedTo(ChronoUnit.HOURS),
                        SubjectKeyStore.MAX_BATCH_SIZE));
        if (!keyIds.isEmpty()) {
            context.keys().eraseAll(keyIds);
            context.transactions().run(connection -> {
                keyIds.forEach(id -> Jdbc.update(connection, "delete from CH_APPLICATION_DRAFT where KEY_ID_ = ?", id));
                context.recordWithoutCase(connection, "draft-saved");
                return keyIds;
            });
        }
    }

    /** Returns whether the user had a draft for the service. */
    private boolean expire(Connection connection, Actor actor, String service) {
        List<StoredDraft> drafts = load(connection, actor, service);
        for (StoredDraft stored : drafts) {
            Jdbc.update(
                    connection,
                    "update CH_APPLICATION_DRAFT set CIPHERTEXT_ = ?, EXPIRES_AT_ = ? where KEY_ID_ = ?",
                    new byte[0],
                    context.clock().instant(),
                    stored.keyId());
        }
        return !drafts.isEmpty();
    }

    private List<StoredDraft> load(Connection connection, Actor actor, String service) {
        return load(connection, actor).stream()
                .filter(stored -> stored.draft().service().equals(service))
                .toList();
    }

    private List<StoredDraft> load(Connection connection, Actor actor) {
        return Jdbc.query(
                        connection,
                        "select KEY_ID_, CIPHERTEXT_, EXPIRES_AT_ from CH_APPLICATION_DRAFT"
                                + " where PERSON_ID_ = ? and EXPIRES_AT_ > ? order by EXPIRES_AT_ desc",
                        row -> decrypt(actor, row.getString(1), row.getBytes(2), Instant.ofEpochMilli(row.getLong(3))),
                        actor.personId(),
                        context.clock().instant())
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<StoredDraft> decrypt(Actor actor, String keyId, byte[] ciphertext, Instant expiresAt) {
        Optional<byte[]> plain =
                ciphertext.length == 0 ? Optional.empty() : context.decrypt(actor.personId(), ciphertext);
        return plain.map(json -> {
            try {
                Content content = JSON.readValue(json, Content.class);
                return new StoredDraft(keyId, new Draft(content.service(), content.values(), expiresAt));
            } catch (JacksonException e) { // not chained, because its message quotes user input
                throw new EngineException.Failed("the application " + keyId + " cannot be read", null);
            }
        });
    }
}
