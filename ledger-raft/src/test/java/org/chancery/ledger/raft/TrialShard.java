package org.chancery.ledger.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.chancery.ledger.CaseStatement;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Head;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.Verdict;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessPolicy;

/** Drives a shard in place of an engine. Each entry represents a completed case. */
record TrialShard(String name) {

    Entry added(Ledger main) {
        return Orders.entry(SideLedgers.ADDED, Records.surely(() -> main.sides().toldOfShard(name)));
    }

    Ledger beside(Ledger main) {
        Records.await("the shard " + name, () -> main.sides().ledger(name).isPresent());
        return main.sides().ledger(name).orElseThrow();
    }

    static Judge judge() {
        List<Long> leaves = new ArrayList<>();
        return new Judge() {
            @Override
            public List<Judgement> judge(long leaf, byte[] record) {
                leaves.add(leaf);
                return List.of();
            }

            @Override
            public List<CaseStatement> ended(String origin, Head head) {
                List<CaseStatement> ended = leaves.stream()
                        .map(leaf -> statement(origin, head, leaf))
                        .toList();
                leaves.clear();
                return ended;
            }
        };
    }

    private static CaseStatement statement(String origin, Head head, long leaf) {
        return new CaseStatement(
                "case-" + leaf, """
                {"case":"case-%1$d","deviations":[],"first":%1$d,"last":%1$d,"model":"hash","notJudged":[],\
                "origin":"%2$s","process":"est","root":"%3$s","size":%4$d,"steps":1,"type":"case-certificate","v":1,\
                "verdict":"FOLLOWED","version":1}""".formatted(leaf, origin, head.root().base64(), head.size()));
    }

    /** Appends a case and waits until it is certified. */
    static void seal(Ledger shard) {
        UUID id = UUID.randomUUID();
        String name = "case-" + shard.head().size();
        byte[] record = ("{\"case\":\"" + name + "\",\"model\":\"hash\",\"process\":\"est\",\"version\":1}")
                .getBytes(StandardCharsets.UTF_8);
        long leaf = Records.surely(() -> shard.append(
                        new Entry(id, record, new byte[0]), shard.writableTerm().orElse(0L)))
                .index();
        Records.await("its seal", () -> shard.witnesses().sealing(name, leaf).isSealed());
    }

    /** Waits until a receipt verifies with this main ledger key and the node's witness policy. */
    static void awaitWitnessed(Ledger shard, String key, Path data) throws IOException, MalformedTextException {
        ReceiptVerifier stranger = new ReceiptVerifier(
                List.of(VerifierKey.parse(key)),
                WitnessPolicy.parse(Files.readString(data.resolve("witnesses.policy"))));
        Records.await("a checkpoint", () -> shard.checkpoint().head().size() > 0);
        Records.await(
                "a receipt that witnesses cosigned",
                () -> stranger.verify(shard.receipt(0).text().getBytes(StandardCharsets.UTF_8))
                        instanceof Verdict.Valid);
    }
}
