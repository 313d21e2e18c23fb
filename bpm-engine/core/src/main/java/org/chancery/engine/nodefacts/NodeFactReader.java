package org.chancery.engine.nodefacts;

import java.sql.Connection;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.NodeWorkload;
import org.chancery.engine.cases.ExecutionTaskContext;
import org.chancery.engine.membership.GroupKeyRepository;
import org.chancery.engine.recovery.WorkloadQuery;
import org.chancery.engine.scripting.OfficeZone;
import org.chancery.engine.shard.JurisdictionMap;
import org.chancery.engine.shard.RecentCommits;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.WitnessStatus;

/** Reads {@linkplain NodeFact facts} from this node's ledger and databases, for one run of a task. */
final class NodeFactReader {

    private static final String OPEN_CASES_BY_JURISDICTION = "select JURISDICTION_, DEFINITION_ID_, count(*)"
            + " from CH_CASE where ENDED_AT_ is null and JURISDICTION_ is not null"
            + " group by JURISDICTION_, DEFINITION_ID_";

    private record CaseCount(String jurisdiction, String definitionId, long cases) {}

    private final ExecutionTaskContext context;
    private final ShardReplica main;
    private final Ledger ledger;

    /** Loaded lazily and once, so that facts from the same source agree with each other. */
    private RecentCommits.Summary commits;

    private Map.Entry<String, Long> busiestJurisdiction;

    NodeFactReader(ExecutionTaskContext context) {
        this.context = context;
        this.main = context.shard().replicas().main();
        this.ledger = main.ledger();
    }

    List<String> nodes() {
        return ledger.messaging().isPresent()
                ? clusterNodes().stream().map(ClusterMembership.Node::id).toList()
                : ledger.status().peers().stream().map(LedgerStatus.Peer::id).toList();
    }

    List<String> votingNodes() {
        return clusterNodes().stream()
                .filter(ClusterMembership.Node::votes)
                .map(node -> node.id() + " " + node.fingerprint())
                .toList();
    }

    private List<ClusterMembership.Node> clusterNodes() {
        return ledger.messaging().map(members -> members.membership().nodes()).orElse(List.of());
    }

    /** Returns their keys, or the name of an entry whose key cannot be read. */
    List<String> externalWitnesses(Predicate<WitnessStatus> filter) {
        return ledger.witnesses().status().stream()
                .filter(witness -> !isBuiltIn(witness.name()))
                .filter(filter)
                .map(witness -> witness.verifierKey().isEmpty() ? witness.name() : witness.verifierKey())
                .toList();
    }

    /** In a cluster, only a listed node has a built-in witness, so that no other can hide behind such a name. */
    private boolean isBuiltIn(String witness) {
        Matcher name = Pattern.compile(Pattern.quote(ledger.status().origin()) + "/witness-(\\d+)")
                .matcher(witness);
        return name.matches() && (ledger.messaging().isEmpty() || nodes().contains("voter-" + name.group(1)));
    }

    List<String> cosigningWitnesses() {
        return externalWitnesses(
                witness -> witness.at().isPresent() && witness.failure().isEmpty());
    }

    long failingWitnesses() {
        return ledger.witnesses().status().stream()
                .filter(witness -> witness.failure().isPresent())
                .count();
    }

    long splitViews() {
        return ledger.witnesses().status().stream()
                .mapToLong(WitnessStatus::splitViews)
                .sum();
    }

    LocalDate logKeySince() {
        return toDay(ledger.logKeyAddedAt().orElseGet(this::genesisTime));
    }

    LocalDate groupKeySince() {
        String generation = ledger.cipher().generations().getLast();
        return toDay(query(main, connection -> new GroupKeyRepository(connection).findAddedAt(generation))
                .orElseGet(this::genesisTime));
    }

    private Instant genesisTime() {
        return Instant.parse(JsonCodec.parseRecord(ledger.leaf(0)).path("time").asString(""));
    }

    private static LocalDate toDay(Instant time) {
        return LocalDate.ofInstant(time, OfficeZone.current());
    }

    NodeWorkload mainWorkload() {
        return workload(main);
    }

    long shardOpenCases() {
        return jurisdictions().byShard().keySet().stream()
                .map(context.shard().replicas()::require)
                .mapToLong(shard -> workload(shard).openCases())
                .max()
                .orElse(0);
    }

    private NodeWorkload workload(ShardReplica shard) {
        return query(shard, connection -> WorkloadQuery.count(context.now(), connection));
    }

    RecentCommits.Summary commits() {
        if (commits == null) {
            commits = context.shard().replicas().commits().summarize();
        }
        return commits;
    }

    /** Counts only the main shard's open cases whose successors a new shard could take. */
    Map.Entry<String, Long> busiestJurisdiction() {
        if (busiestJurisdiction == null) {
            JurisdictionMap assigned = jurisdictions();
            Map<String, Long> cases = new TreeMap<>();
            query(main, NodeFactReader::countOpenCases).stream()
                    .filter(count -> assigned.isAssignable(count.jurisdiction()))
                    .filter(count ->
                            !main.models().files().process(count.definitionId()).mainShardOnly())
                    .forEach(count -> cases.merge(count.jurisdiction(), count.cases(), Long::sum));
            busiestJurisdiction =
                    cases.entrySet().stream().max(Map.Entry.comparingByValue()).orElse(Map.entry("", 0L));
        }
        return busiestJurisdiction;
    }

    private static List<CaseCount> countOpenCases(Connection connection) {
        return Jdbc.query(
                connection,
                OPEN_CASES_BY_JURISDICTION,
                row -> new CaseCount(row.getString(1), row.getString(2), row.getLong(3)));
    }

    List<String> shardedJurisdictions() {
        return jurisdictions().byShard().values().stream().flatMap(List::stream).toList();
    }

    private JurisdictionMap jurisdictions() {
        return context.shard().jurisdictions(context.connection());
    }

    private <T> T query(ShardReplica shard, Function<Connection, T> query) {
        return shard.name().equals(context.shard().name()) ? query.apply(context.connection()) : shard.read(query);
    }
}
