package org.chancery.features.access.engine;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.value.CanonicalJson;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.disclosure.DataRequest.Channel;
import org.chancery.engine.spi.shard.LocalShard;
import org.chancery.engine.spi.shard.ShardReader;
import org.chancery.features.access.TrackerEntry;
import org.chancery.features.access.TrackerService;
import org.chancery.features.access.engine.AccessLogRepository.Row;
import org.chancery.features.access.engine.AccessLogService.LogId;
import org.chancery.features.registers.StateProofService;

/** Answers from this node's replicas of all shards. */
record DefaultTrackerService(AccessContext context) implements TrackerService {

    /** The proofs of more entries could exceed the size limit of an extract. */
    private static final int MAX_PROVEN = 500;

    /** Longer than the interval of the leader's background tasks, which record the roots. */
    private static final Duration ROOT_TIMEOUT = Duration.ofSeconds(12);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @Override
    public List<TrackerEntry> list(Actor actor) {
        return listOwn(actor, MAX_ENTRIES);
    }

    @Override
    public List<TrackerEntry> listAll(Actor actor) {
        return listOwn(actor, Integer.MAX_VALUE);
    }

    private List<TrackerEntry> listOwn(Actor actor, int limit) {
        return toEntries(
                read(findLogIds(Optional.of(actor.personId()), context.findIdentifier(actor.personId())), limit));
    }

    private List<LogId> findLogIds(Optional<String> account, Optional<String> identifier) {
        return Stream.concat(
                        account.map(LogKeys::ofAccount).stream(), identifier.map(context.keys()::ofIdentifier).stream())
                .toList();
    }

    private List<Details> read(List<LogId> ids) {
        return read(ids, MAX_ENTRIES);
    }

    /** Of a read that is in several logs, it keeps the entry in the first. The limit applies to each log. */
    private List<Details> read(List<LogId> ids, int limit) {
        Map<String, Details> byId = new LinkedHashMap<>();
        for (ShardReader shard : shards()) {
            ids.stream()
                    .flatMap(id -> keysOf(shard).find(id).stream())
                    // Oldest first, so that nobody can replace an entry by adding one with its id.
                    .flatMap(log -> query(shard, rows -> rows.findLatest(log, limit)).reversed().stream())
                    .map(row -> row.content().details())
                    .forEach(details -> byId.putIfAbsent(details.entry().id(), details));
        }
        return byId.values().stream()
                .sorted(Comparator.comparing(
                                (Details details) -> details.entry().at())
                        .reversed())
                .toList();
    }

    private static List<TrackerEntry> toEntries(List<Details> details) {
        return details.stream().map(Details::entry).toList();
    }

    /** Fails if this node lacks one, so that a tracker is never silently incomplete. */
    private List<ShardReader> shards() {
        LocalShard local = context.module().shard();
        return Stream.concat(Stream.of(ShardRegistry.MAIN), context.module().shard().additionalShards().stream())
                .distinct()
                .map(local::replica)
                .toList();
    }

    private static LogKeys keysOf(ShardReader shard) {
        return new LogKeys(shard.name(), shard.keys());
    }

    private static <T> T query(ShardReader shard, Function<AccessLogRepository, T> query) {
        return shard.read(connection -> query.apply(new AccessLogRepository(connection, keysOf(shard))));
    }

    @Override
    public List<Log> listLogs(Actor actor) {
        boolean verified = context.findIdentifier(actor.personId()).isPresent();
        return shards().stream()
                .flatMap(shard -> Stream.of(new Log(shard.name(), false), new Log(shard.name(), true)))
                .filter(log -> verified || !log.byIdentifier())
                .toList();
    }

    @Override
    public String prove(Actor actor, Log wanted) {
        if (!listLogs(actor).contains(wanted)) {
            throw new NotFound("log", "");
        }
        ShardReader shard = context.module().shard().replica(wanted.shard());
        LogId id = wanted.byIdentifier()
                ? context.keys()
                        .ofIdentifier(context.findIdentifier(actor.personId()).orElseThrow())
                : LogKeys.ofAccount(actor.personId());
        AccessLog log = Optional.ofNullable(
                        keysOf(shard).getOrCreate(List.of(id)).get(id))
                .orElseThrow(() -> new NotFound("log", ""));
        StateProofService map = shard.services().service(StateProofService.class);
        long size = query(shard, rows -> rows.size(log));
        long deadline = System.nanoTime() + ROOT_TIMEOUT.toNanos();
        while (System.nanoTime() < deadline && !Thread.currentThread().isInterrupted()) {
            Optional<String> extract = map.prove(StateProofService.ACCESS_LOGS, List.of(log.tag(size)))
                    .filter(last -> size == 0 || last.present().getFirst())
                    .flatMap(covered -> tryProve(
                            map,
                            log,
                            query(shard, rows -> rows.findLatest(log, MAX_PROVEN))
                                    .reversed()));
            if (extract.isPresent()) {
                return extract.get();
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        throw new EngineException.NotCurrent(null);
    }

    /** Proves those of the rows that the latest root covers. Returns empty if it covers none of a long log, or later ones. */
    private static Optional<String> tryProve(StateProofService map, AccessLog log, List<Row> rows) {
        long first = rows.isEmpty() ? 1 : rows.getFirst().number();
        return map.prove(
                        StateProofService.ACCESS_LOGS,
                        LongStream.rangeClosed(first, first + rows.size())
                                .mapToObj(log::tag)
                                .toList())
                .filter(proofs -> proofs.present().indexOf(false) >= (first == 1 ? 0 : 1))
                .map(proofs -> {
                    int covered = proofs.present().indexOf(false);
                    List<String> documents = rows.stream()
                            .limit(covered)
                            .map(row -> row.content().document())
                            .toList();
                    Map<String, Object> claim = Map.of(
                            "register", StateProofService.ACCESS_LOGS,
                            "key", log.proofKey(),
                            "entry", toJson(Map.of("first", first, "entries", documents)),
                            "proof", proofs.proofs().subList(0, covered + 1));
                    return StateProofService.EXTRACT_HEADER + toJson(claim) + "\n" + proofs.receipt();
                });
    }

    private static String toJson(Map<String, Object> value) {
        return new String(CanonicalJson.write(value), StandardCharsets.UTF_8);
    }

    @Override
    public List<TrackerEntry> listByIdentifier(Actor officer, String identifier) {
        if (!officer.groups().contains(officer.organisation() + "-portal")) {
            throw new EngineException.NotPermitted("access.portal-only", Map.of());
        }
        requireValid(identifier);
        return context.module().shard().disclosures().disclose(session -> {
            session.request(DataRequest.ofRegister(
                    DataRequest.Reader.of(officer),
                    Channel.TRACKER,
                    "",
                    Map.of("#tracker", Set.of(DataRequest.NO_SUBJECT)),
                    Map.of(DataRequest.NO_SUBJECT, identifier)));
            return toEntries(read(findLogIds(
                    context.accounts().findByIdentifier(identifier).map(UserAccount::personId),
                    Optional.of(identifier))));
        });
    }

    static void requireValid(String identifier) {
        if (!identifier.matches("[A-Za-z0-9-]{1,64}")) {
            throw new InvalidInput("userCode", "access.identifier", Map.of());
        }
    }

    @Override
    public List<Details> listByRegister(Actor actor, String register) {
        return read(List.of(LogKeys.ofOffice(AccessPolicy.target(register, ""))));
    }

    @Override
    public List<Details> listByService(Actor actor, String service) {
        return read(List.of(LogKeys.ofOffice(AccessPolicy.target("", service))));
    }

    @Override
    public Optional<Details> findByCase(Actor actor, String caseNumber) {
        return context.readMain(
                        connection -> EngineTransaction.of(connection).cases().findByNumber(caseNumber))
                .filter(found -> Set.of(OBJECTION, REVIEW).contains(found.service())
                        && !found.applicant().equals(actor.personId()))
                .filter(found ->
                        !context.module().tasks().inbox(actor, caseNumber).isEmpty())
                .flatMap(this::findRead);
    }

    /** An objection can only be about an entry in its applicant's own logs. */
    private Optional<Details> findRead(CaseEntity found) {
        Map<String, Object> variables = context.readMain(
                connection -> EngineTransaction.of(connection).history().findVariables(found.rootId()));
        List<LogId> logs = found.service().equals(REVIEW)
                ? List.of(EntryCodec.read(String.valueOf(variables.get("log")), LogId.class))
                : findLogIds(Optional.of(found.applicant()), context.findIdentifier(found.applicant()));
        return read(logs).stream()
                .filter(details -> details.entry().id().equals(variables.get("entry")))
                .findFirst();
    }
}
