package org.chancery.engine.routing;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.EngineException;
import org.chancery.engine.Shards;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.EngineKeys;
import org.chancery.engine.shard.ShardKeys;
import org.chancery.ledger.PersonKeys;

/** Looks up applicants across shards. They are the only data subjects shared by shards, and have a key in each. */
public final class Applicants {

    private final RunningShards shards;
    private final PersonKeys keys;

    public Applicants(RunningShards shards, PersonKeys keys) {
        this.shards = shards;
        this.keys = new EngineKeys(keys);
    }

    /** Returns whether the person is erased in every shard that may have a case of theirs. */
    public boolean isErased(String person) {
        return isErasedSomewhere(person)
                && notErased(person)
                        .allMatch(shard -> shards.copies()
                                .find(shard)
                                .filter(copy -> copy.read(rows -> isUnknown(rows, person)))
                                .isPresent());
    }

    /** A running case counts as data, because it may still store some. */
    private static boolean isUnknown(Connection shard, String person) {
        CaseTable cases = new CaseTable(shard);
        return cases.firstAbout(person).isEmpty()
                && cases.ofApplicant(person).stream()
                        .allMatch(file -> file.endedAt().isPresent());
    }

    /**
     * @throws EngineException.NotPermitted if the person was erased in any shard; their account is about to be
     *     anonymised
     */
    void requireNotErased(String person) {
        if (isErasedSomewhere(person)) {
            throw new EngineException.NotPermitted("person.erased", Map.of());
        }
    }

    /**
     * Returns one case from each other shard that still has readable data about the person.
     *
     * @throws EngineException.NotCurrent if a shard is unavailable on this node
     */
    List<String> casesBeside(String caseNumber, String person) {
        return notErased(person)
                .filter(shard -> !shard.equals(shards.of(caseNumber)))
                .flatMap(shard -> aCase(shard, person).stream())
                .toList();
    }

    private boolean isErasedSomewhere(String person) {
        return shards.all().stream()
                .anyMatch(shard -> ShardKeys.of(shard.name(), keys).erased(person));
    }

    private Stream<String> notErased(String person) {
        return shards.all().stream()
                .map(Shards.Shard::name)
                .filter(shard -> !ShardKeys.of(shard, keys).erased(person));
    }

    /** Deterministic, so that a repeated request is recognised. */
    private Optional<String> aCase(String shard, String person) {
        return shards.copies().of(shard).read(rows -> new CaseTable(rows).firstAbout(person));
    }
}
