package org.chancery.engine.nodefacts;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.spi.expression.StaticType;

/** What {@code ${readNode}} can read. {@code docs/reference/node-facts.md} defines each fact. */
enum NodeFact {
    NODES("nodes", StaticType.LIST, NodeFactReader::nodes),
    VOTING_NODES("votingNodes", StaticType.LIST, NodeFactReader::votingNodes),
    WITNESSES("witnesses", StaticType.LIST, node -> node.externalWitnesses(witness -> true)),
    COSIGNING_WITNESSES("cosigningWitnesses", StaticType.LIST, NodeFactReader::cosigningWitnesses),
    FAILING_WITNESSES("failingWitnesses", StaticType.NUMBER, NodeFactReader::failingWitnesses),
    SPLIT_VIEWS("splitViews", StaticType.NUMBER, NodeFactReader::splitViews),
    LOG_KEY_SINCE("logKeySince", StaticType.DATE, NodeFactReader::logKeySince),
    GROUP_KEY_SINCE("groupKeySince", StaticType.DATE, NodeFactReader::groupKeySince),
    OPEN_CASES("openCases", StaticType.NUMBER, node -> node.mainWorkload().openCases()),
    SHARD_OPEN_CASES("shardOpenCases", StaticType.NUMBER, NodeFactReader::shardOpenCases),
    DUE_JOBS("dueJobs", StaticType.NUMBER, node -> node.mainWorkload().dueJobs()),
    COMMITS("commits", StaticType.NUMBER, node -> node.commits().count()),
    REJECTED_COMMITS(
            "rejectedCommits", StaticType.NUMBER, node -> node.commits().rejected()),
    COMMIT_P99("commitP99", StaticType.NUMBER, node -> node.commits().p99Millis()),
    BUSIEST_JURISDICTION(
            "busiestJurisdiction",
            StaticType.STRING,
            node -> node.busiestJurisdiction().getKey()),
    JURISDICTION_CASES(
            "jurisdictionCases",
            StaticType.NUMBER,
            node -> node.busiestJurisdiction().getValue()),
    SHARDED_JURISDICTIONS("shardedJurisdictions", StaticType.LIST, NodeFactReader::shardedJurisdictions);

    final String key;
    final StaticType type;
    final Function<NodeFactReader, Object> reader;

    NodeFact(String key, StaticType type, Function<NodeFactReader, Object> reader) {
        this.key = key;
        this.type = type;
        this.reader = reader;
    }

    static Optional<NodeFact> find(String key) {
        return Stream.of(values()).filter(fact -> fact.key.equals(key)).findFirst();
    }
}
