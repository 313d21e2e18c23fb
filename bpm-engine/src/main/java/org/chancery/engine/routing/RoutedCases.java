package org.chancery.engine.routing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Rerun;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casework.OnceOnly;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.shard.ShardCopy;
import org.chancery.ledger.CasePage;
import org.chancery.ledger.Receipt;

/** Routes case commands to their shard and merges queries across shards. */
public record RoutedCases(RunningShards shards, Applicants applicants) implements Cases {

    private static final Comparator<Summary> NEWEST_FIRST = Comparator.comparing(Summary::started)
            .thenComparing(Summary::number)
            .reversed();

    /** The target shard verifies that it owns the jurisdiction, since this node's routing may be stale. */
    @Override
    public String start(Actor actor, String service, Map<String, Object> form, String idempotencyKey) {
        Function<Engine, String> filing = owner -> {
            Optional<Engine> before = filedBefore(owner, actor, idempotencyKey);
            if (before.isEmpty()) {
                applicants.requireNotErased(actor.personId());
            }
            String number = before.orElse(owner).cases().start(actor, service, form, idempotencyKey);
            return new RoutedNotices(shards).filed(actor, number);
        };
        try {
            return filing.apply(owner(service, form));
        } catch (EngineException.NotPermitted refused) {
            if (!refused.code().equals(OwnShard.ELSEWHERE)) {
                throw refused;
            }
            return filing.apply(shards.named(refused.details().get("shard").toString()));
        }
    }

    private Engine owner(String service, Map<String, Object> form) {
        if (shards.isOne()) {
            return shards.main();
        }
        ShardCopy main = shards.copies().main();
        String code = main.read(connection -> main.models()
                .files()
                .process(main.models().latest(service).getId())
                .jurisdictionOf(form));
        return shards.engine(shards.follow().owner(code));
    }

    /**
     * Must be called after resolving the owner, so that this node has all submissions from before the jurisdiction
     * moved. If two shards used the key for different applications, the owner's takes precedence.
     */
    private Optional<Engine> filedBefore(Engine owner, Actor actor, String idempotencyKey) {
        String key = OnceOnly.key(actor, idempotencyKey);
        return shards.isOne()
                ? Optional.of(shards.main())
                : shards.allWhose(rows ->
                                new CaseTable(rows).byIdempotencyKey(key).isPresent())
                        .reduce((one, other) -> other == owner ? other : one);
    }

    @Override
    public List<Summary> list(Actor actor, String query, int offset, int limit) {
        if (shards.isOne()) {
            return shards.main().cases().list(actor, query, offset, limit);
        }
        long skipped = Math.max(offset, 0);
        int wanted = Math.clamp(limit, 0, MOST);
        return shards.engines().stream()
                .flatMap(shard -> newest(shard.cases(), actor, query, skipped + wanted))
                .sorted(NEWEST_FIRST)
                .skip(skipped)
                .limit(wanted)
                .toList();
    }

    private static Stream<Summary> newest(Cases cases, Actor actor, String query, long count) {
        List<Summary> found = new ArrayList<>();
        List<Summary> page;
        do {
            page = cases.list(actor, query, found.size(), (int) Math.min(MOST, count - found.size()));
            found.addAll(page);
        } while (page.size() == MOST && found.size() < count);
        return found.stream().distinct(); // a concurrent submission shifts a case onto the next page
    }

    @Override
    public View view(Actor actor, String caseNumber) {
        return shards.ofCase(caseNumber).cases().view(actor, caseNumber);
    }

    @Override
    public View view(Actor actor, String caseNumber, long leaf) {
        return shards.ofCase(caseNumber).cases().view(actor, caseNumber, leaf);
    }

    @Override
    public List<Step> trail(Actor actor, String caseNumber) {
        return shards.ofCase(caseNumber).cases().trail(actor, caseNumber);
    }

    @Override
    public Receipt receipt(Actor actor, String caseNumber, long leaf) {
        return shards.ofCase(caseNumber).cases().receipt(actor, caseNumber, leaf);
    }

    @Override
    public List<Rerun> rerun(Actor actor, String caseNumber, long leaf) {
        return shards.ofCase(caseNumber).cases().rerun(actor, caseNumber, leaf);
    }

    @Override
    public CasePage page(Actor actor, String caseNumber) {
        return shards.ofCase(caseNumber).cases().page(actor, caseNumber);
    }

    @Override
    public Optional<Receipt> latestStatus(long leaf) {
        return shards.main().cases().latestStatus(leaf);
    }
}
