package org.chancery.engine.routing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.cases.IdempotencyKey;
import org.chancery.engine.mandate.MandatePolicy;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.spi.cases.CaseExtension;

/** Submits an application to the shard of its jurisdiction, and merges case lists. */
public interface CrossShardCaseService extends CaseService, CoreCrossShardService {

    Comparator<Summary> NEWEST_FIRST = Comparator.comparing(Summary::started)
            .thenComparing(Summary::number)
            .reversed();

    @Override
    default String start(Actor actor, String service, Map<String, Object> form, String idempotencyKey) {
        return submit(
                actor,
                actor,
                service,
                form,
                idempotencyKey,
                cases -> cases.start(actor, service, form, idempotencyKey));
    }

    /** Checks the applicant's account here, because only the main shard has accounts. */
    @Override
    default String startOnBehalf(
            Actor clerk, Actor applicant, String service, Map<String, Object> form, String idempotencyKey) {
        clerk.requireCounter();
        if (shards().main()
                .accounts()
                .findByPersonId(applicant.personId())
                .filter(account -> account.isEnabledCitizen() && account.actor().equals(applicant))
                .isEmpty()) {
            throw new EngineException.NotPermitted("case.counter-no-citizen", Map.of());
        }
        String number = submit(
                clerk,
                applicant,
                service,
                form,
                idempotencyKey,
                cases -> cases.startOnBehalf(clerk, applicant, service, form, idempotencyKey));
        shards().main()
                .service(IdentityBindingService.class)
                .addNotice(applicant.personId(), SecurityNotice.Type.FILED_AT_COUNTER);
        return number;
    }

    /** Tells the principal, so that nothing is done in their name without their knowledge. */
    @Override
    default String startForPrincipal(
            Actor agent, String principalId, String service, Map<String, Object> form, String idempotencyKey) {
        Principal principal = shards().main()
                .service(MandateService.class)
                .findPrincipal(agent.personId(), principalId)
                .orElseThrow(() -> new EngineException.NotPermitted("mandate.missing", Map.of()));
        String number = submit(
                agent,
                principal.isCompany() ? agent : principal.representedBy(agent),
                service,
                form,
                idempotencyKey,
                cases -> cases.startForPrincipal(agent, principalId, service, form, idempotencyKey));
        MandatePolicy.notifyPrincipal(shards().main(), principal.representedBy(agent));
        return number;
    }

    /** The target shard verifies that it owns the jurisdiction, since this node's routing may be stale. */
    private String submit(
            Actor actor,
            Actor applicant,
            String service,
            Map<String, Object> form,
            String idempotencyKey,
            Function<CaseService, String> start) {
        Function<Engine, String> submit = owner -> {
            Optional<Engine> previous = findPreviousSubmission(owner, actor, idempotencyKey);
            if (previous.isEmpty()) {
                shards().applicants().requireNotErased(applicant.personId());
            }
            String number = start.apply(previous.orElse(owner).cases());
            CaseExtension.installed().forEach(module -> module.afterSubmission(shards(), applicant, number));
            return number;
        };
        try {
            return submit.apply(findOwner(service, form));
        } catch (EngineException.NotPermitted rejection) {
            if (!rejection.code().equals(ShardContext.WRONG_SHARD)) {
                throw rejection;
            }
            return submit.apply(
                    shards().awaitEngine(rejection.details().get("shard").toString()));
        }
    }

    private Engine findOwner(String service, Map<String, Object> form) {
        if (shards().isSingleShard()) {
            return shards().main();
        }
        ShardReplica main = shards().replicas().main();
        String code = main.read(connection -> main.models()
                .files()
                .process(main.models().requireLatestActive(service).getId())
                .routingCodeOf(form));
        return shards().engine(shards().refresh().owner(code));
    }

    /**
     * Must be called after resolving the owner, so that this node has all submissions from before the jurisdiction
     * moved. If two shards used the key for different applications, the owner's takes precedence.
     */
    private Optional<Engine> findPreviousSubmission(Engine owner, Actor actor, String idempotencyKey) {
        String key = IdempotencyKey.hash(actor, idempotencyKey);
        return shards().isSingleShard()
                ? Optional.of(shards().main())
                : shards().findAllMatching(rows -> new CaseRepository(rows)
                                .findByIdempotencyKey(key)
                                .isPresent())
                        .reduce((one, other) -> other == owner ? other : one);
    }

    @Override
    default List<Summary> list(Actor actor, String query, int offset, int limit) {
        if (shards().isSingleShard()) {
            return shards().main().cases().list(actor, query, offset, limit);
        }
        long skipped = Math.max(offset, 0);
        int wanted = Math.clamp(limit, 0, MAX_RESULTS);
        return shards().engines().stream()
                .flatMap(shard -> listNewest(shard.cases(), actor, query, skipped + wanted))
                .sorted(NEWEST_FIRST)
                .skip(skipped)
                .limit(wanted)
                .toList();
    }

    private static Stream<Summary> listNewest(CaseService cases, Actor actor, String query, long count) {
        List<Summary> found = new ArrayList<>();
        List<Summary> page;
        do {
            page = cases.list(actor, query, found.size(), (int) Math.min(MAX_RESULTS, count - found.size()));
            found.addAll(page);
        } while (page.size() == MAX_RESULTS && found.size() < count);
        return found.stream().distinct(); // a concurrent submission shifts a case onto the next page
    }
}
