package org.chancery.features.attestations.engine;

import java.sql.Connection;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.shard.LocalShard;
import org.chancery.engine.spi.sql.RequestBatcher;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.registers.IssuedDocumentService;

/** What the services of one shard share. Keys and registers are those of this node's replica of the main shard. */
record AttestationContext(ModuleContext module) {

    static <T> T mainService(LocalShard shard, Class<T> type) {
        return shard.main().services().service(type);
    }

    /** Returns the person who is the case's applicant, or its party of this name. */
    static Optional<String> findParticipant(Connection connection, CaseEntity caseEntity, String name) {
        return name.equals(SignatureService.APPLICANT)
                ? Optional.of(caseEntity.applicant())
                : Optional.ofNullable(EngineTransaction.of(connection)
                        .parties()
                        .findJoined(caseEntity.number())
                        .get(name));
    }

    static Actor citizen(String personId) {
        return new Actor(personId, UserAccount.Access.CITIZEN.organisation(), Set.of(Actor.Role.APPLICANT), Set.of());
    }

    OfficeService.Office office() {
        return mainService(module.shard(), OfficeService.class).office();
    }

    IssuedDocumentService documents() {
        return mainService(module.shard(), IssuedDocumentService.class);
    }

    TrustRegisters registers() {
        return new TrustRegisters(module.shard());
    }

    <T> T run(Function<Connection, T> block) {
        return module.transactions().run(block);
    }

    /** Returns a batcher for one of the service's commands. Its records are the engine's, and have no actor. */
    <T, R> RequestBatcher<T, R> newBatcher(BiFunction<CredentialWriteService, List<T>, List<R>> command) {
        return new RequestBatcher<>(
                CredentialWriteService.MAX_BATCH_SIZE,
                batch -> CommandIdContext.runWith(
                        UUID.randomUUID(),
                        () -> ActorContext.runAsEngine(() ->
                                command.apply(mainService(module.shard(), CredentialWriteService.class), batch))));
    }

    Instant now() {
        return module.clock().instant();
    }

    LocalDate today() {
        return LocalDate.ofInstant(now(), module.config().zone());
    }
}
