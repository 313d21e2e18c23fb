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

/** What all kinds of papers need: who may come to a case's folder, the key that seals what goes in, and records. */
record Folders(Transactions transactions, CaseRights rights, PersonKeys keys, DeployedModels models, Clock clock) {

    /** A case that this person may not know of is answered like one that does not exist. */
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

    /** The same as {@link #reader}; nobody else changes the case or its papers until the transaction ends. */
    Reader alone(Connection connection, Actor actor, String number) {
        Sql.ask(connection, "select NUMBER_ from CH_CASE where NUMBER_ = ? for update", row -> true, number);
        return reader(connection, actor, number);
    }

    Parties parties(Connection connection, Reader reader) {
        return new Parties(connection, reader, keys, models);
    }

    /** @throws NotPermitted if there is no {@link #keyOf} them */
    JointKey requireKeyOf(Collection<String> persons) {
        return keyOf(persons).orElseThrow(() -> new NotPermitted("person.erased", Map.of()));
    }

    /** Of those of these persons who were not erased. Not within a transaction: a new key waits for its own quorum. */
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

    /** Why this does not {@link #open}. */
    State whyClosed(byte[] ciphertext) {
        return JointKey.persons(ciphertext).stream().anyMatch(keys::erased) ? State.ERASED : State.UNREADABLE;
    }

    /** The id that the record of the act on this thread is to have. */
    static UUID actId() {
        return ActId.next().orElseGet(UUID::randomUUID);
    }

    /** One transaction in somebody's name; if it changes anything, its record has this id. */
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

    /** Tells that somebody did this, and not in which case: only the private part of the record knows. */
    void tellOfNoCase(Connection connection, String type) {
        CaseTransitions.annotate(connection, new Transition(type, clock.instant()));
    }
}
