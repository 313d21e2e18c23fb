package org.chancery.ledger.raft.group;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.chancery.audit.conformance.CaseStatement;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.raft.cluster.MembershipEntryFixture;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessPolicy;

/** Drives a shard in place of an engine. Each entry represents a completed case. */
public record ShardLedgerFixture(String name) {

    public LedgerEntry creationEntry(Ledger main) {
        return MembershipEntryFixture.entry(
                SideLedgerService.ADDED,
                VoterGroupFixture.retry(() -> main.sideLedgers().addShardFields(name)));
    }

    public Ledger awaitLedger(Ledger main) {
        VoterGroupFixture.await(
                "the shard " + name, () -> main.sideLedgers().ledger(name).isPresent());
        return main.sideLedgers().ledger(name).orElseThrow();
    }

    static ConformanceChecker createChecker() {
        List<Long> leaves = new ArrayList<>();
        return new ConformanceChecker() {
            @Override
            public List<ConformanceFinding> check(long leaf, byte[] record) {
                leaves.add(leaf);
                return List.of();
            }

            @Override
            public List<CaseStatement> pollEndedCases(String origin, TreeHead head) {
                List<CaseStatement> ended = leaves.stream()
                        .map(leaf -> statement(origin, head, leaf))
                        .toList();
                leaves.clear();
                return ended;
            }
        };
    }

    private static CaseStatement statement(String origin, TreeHead head, long leaf) {
        return new CaseStatement(
                "case-" + leaf, """
                {"case":"case-%1$d","deviations":[],"first":%1$d,"last":%1$d,"model":"hash","notJudged":[],\
                "origin":"%2$s","process":"est","root":"%3$s","size":%4$d,"steps":1,"type":"case-certificate","v":1,\
                "verdict":"FOLLOWED","version":1}""".formatted(leaf, origin, head.root().base64(), head.size()));
    }

    /** Appends a case and waits until it is certified. */
    static void appendCertifiedCase(Ledger shard) {
        UUID id = UUID.randomUUID();
        String name = "case-" + shard.head().size();
        byte[] record = ("{\"case\":\"" + name + "\",\"model\":\"hash\",\"process\":\"est\",\"version\":1}")
                .getBytes(StandardCharsets.UTF_8);
        long leaf = VoterGroupFixture.retry(() -> shard.append(
                        new LedgerEntry(id, record, new byte[0]),
                        shard.writableTerm().orElse(0L)))
                .index();
        VoterGroupFixture.await(
                "its seal",
                () -> ConformanceService.of(shard.witnesses())
                        .certificationStatus(name, leaf)
                        .isCertified());
    }

    /** Waits until a receipt verifies with this main ledger key and the node's witness policy. */
    static void awaitWitnessed(Ledger shard, String key, Path data) throws IOException, MalformedTextException {
        ReceiptVerifier verifier = new ReceiptVerifier(
                List.of(VerifierKey.parse(key)),
                WitnessPolicy.parse(Files.readString(data.resolve("witnesses.policy"))));
        VoterGroupFixture.await("a checkpoint", () -> shard.checkpoint().head().size() > 0);
        VoterGroupFixture.await(
                "a receipt that witnesses cosigned",
                () -> verifier.verify(shard.receipt(0).text().getBytes(StandardCharsets.UTF_8))
                        instanceof ReceiptVerdict.Valid);
    }
}
