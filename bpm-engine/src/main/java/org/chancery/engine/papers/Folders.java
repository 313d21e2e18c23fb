package org.chancery.engine.papers;

import java.sql.Connection;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Papers.State;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.rights.CaseRights;
import org.chancery.ledger.PersonKeys;

/** Access control, encryption and recording shared by documents, comments and drafts. */
record Folders(Transactions transactions, CaseRights rights, PersonKeys keys, DeployedModels models, Clock clock) {

    /** A case that the actor may not see is reported as not found. */
    Reader reader(Connection connection, Actor actor, String number) {
        return find(connection, actor, number).orElseThrow(() -> new NotFound("case", number));
    }

    Optional<Reader> find(Connection connection, Actor actor, String number) {
        CaseTable cases = new CaseTable(connection);
        return cases.byNumber(number)
                .flatMap(file -> rights.sight(actor, file, cases)
                        .map(sight -> new Reader(actor, file, sight, isStaff(connection, actor, file))));
    }

    static boolean isStaff(Connection connection, Actor actor, CaseFile file) {
        return !actor.personId().equals(file.applicant()) && CaseRights.worked(actor, file, new CaseTable(connection));
    }

    /** Like {@link #reader}, but also locks the case and its documents until the transaction ends. */
    Reader alone(Connection connection, Actor actor, String number) {
        Sql.ask(connection, "select NUMBER_ from CH_CASE where NUMBER_ = ? for update", row -> true, number);
        return reader(connection, actor, number);
    }

    Parties parties(Connection connection, Reader reader) {
        return new Parties(connection, reader, keys, models);
    }

    /** @throws NotPermitted if {@link #keyOf} is empty */
    JointKey requireKeyOf(Collection<String> persons) {
        return keyOf(persons).orElseThrow(() -> new NotPermitted("person.erased", Map.of()));
    }

    /**
     * Returns the joint key of the persons who are not erased. Call outside a transaction: creating a key waits for its
     * own quorum.
     */
    Optional<JointKey> keyOf(Collection<String> persons) {
        List<String> living =
                persons.stream().filter(person -> !keys.erased(person)).toList();
        if (living.isEmpty()) {
            return Optional.empty();
        }
        CaseKeys all = new CaseKeys(keys);
        return Optional.of(new JointKey(all.exist(living) ? all.held(living) : all.made(living)));
    }

    Optional<byte[]> open(String place, byte[] sealed) {
        return JointKey.open(keys, place, sealed);
    }

    /** Returns the reason why {@link #open} failed. */
    State whyClosed(byte[] ciphertext) {
        return JointKey.persons(ciphertext).stream().anyMatch(keys::erased) ? State.ERASED : State.UNREADABLE;
    }

    /** Returns the record id for the current command. */
    static UUID actId() {
        return ActId.next().orElseGet(UUID::randomUUID);
    }

    /** Runs a transaction as the actor. If it changes anything, its record gets this id. */
    void act(Actor actor, UUID id, Consumer<Connection> change) {
        ActId.under(
                id,
                () -> Acting.as(
                        actor,
                        () -> transactions.runInTurn(connection -> {
                            change.accept(connection);
                            return id;
                        })));
    }

    /** Records an action without revealing the case, which appears only in the private part. */
    void tellOfNoCase(Connection connection, String type) {
        CaseTransitions.annotate(connection, new Transition(type, clock.instant()));
    }
}
