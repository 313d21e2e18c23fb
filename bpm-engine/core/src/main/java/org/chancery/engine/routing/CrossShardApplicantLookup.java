package org.chancery.engine.routing;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.privacy.EngineSubjectKeyStore;
import org.chancery.engine.spi.privacy.ShardScopedSubjectKeyStore;
import org.chancery.ledger.SubjectKeyStore;

/** Looks up applicants across shards. They are the only data subjects shared by shards, and have a key in each. */
public final class CrossShardApplicantLookup {

    private final DefaultShardRegistry shards;
    private final SubjectKeyStore keys;

    CrossShardApplicantLookup(DefaultShardRegistry shards, SubjectKeyStore keys) {
        this.shards = shards;
        this.keys = new EngineSubjectKeyStore(keys);
    }

    /** Returns whether the person is erased in every shard that may have a case of theirs. */
    public boolean isErased(String person) {
        return isErasedInAnyShard(person)
                && shardsNotErased(person)
                        .allMatch(shard -> shards.replicas()
                                .find(shard)
                                .filter(copy -> copy.read(rows -> hasNoDataAbout(rows, person)))
                                .isPresent());
    }

    /** A running case counts as data, because it may still store some. */
    private static boolean hasNoDataAbout(Connection shard, String person) {
        CaseRepository cases = new CaseRepository(shard);
        return cases.findOldestWithPersonalData(person).isEmpty()
                && cases.findByApplicant(person).stream()
                        .allMatch(file -> file.endedAt().isPresent());
    }

    /**
     * @throws EngineException.NotPermitted if the person was erased in any shard; their account is about to be
     *     anonymised
     */
    void requireNotErased(String person) {
        if (isErasedInAnyShard(person)) {
            throw new EngineException.NotPermitted("person.erased", Map.of());
        }
    }

    /**
     * Returns one case from each other shard that still has readable data about the person.
     *
     * @throws EngineException.NotCurrent if a shard is unavailable on this node
     */
    List<String> casesInOtherShards(String caseNumber, String person) {
        return shardsNotErased(person)
                .filter(shard -> !shard.equals(shards.shardOf(caseNumber)))
                .flatMap(shard -> findFirstCase(shard, person).stream())
                .toList();
    }

    private boolean isErasedInAnyShard(String person) {
        return shards.all().stream()
                .anyMatch(shard ->
                        ShardScopedSubjectKeyStore.of(shard.name(), keys).isErased(person));
    }

    private Stream<String> shardsNotErased(String person) {
        return shards.all().stream()
                .map(ShardRegistry.Shard::name)
                .filter(shard -> !ShardScopedSubjectKeyStore.of(shard, keys).isErased(person));
    }

    /** Deterministic, so that a repeated request is recognised. */
    private Optional<String> findFirstCase(String shard, String person) {
        return shards.replicas()
                .require(shard)
                .read(rows -> new CaseRepository(rows).findOldestWithPersonalData(person));
    }
}
