package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.chancery.ledger.Leaf;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests that, in a strictly sequential case, no reordering of records or transitions is accepted as conformant. */
class RecordOrderPropertyTest {

    private static final String CHAIN = """
            start s
            user a groups=amr
            sub p {
            start ps
            user b groups=amr
            parallel f
            task c
            end pe
            ps -> b
            b -> f
            f -> c
            c -> pe
            }
            user d groups=tax
            end e
            s -> a
            a -> p
            p -> d
            d -> e
            """;

    private static final int RUNS = 400;

    @Test
    void noOtherOrderIsConformant() throws Exception {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        try (ScriptedEngineFixture fixture = new ScriptedEngineFixture()) {
            fixture.deploy("chain.bpmn", ProcessModelBuilder.of("chain", "", CHAIN));
            List<Leaf> before = fixture.leaves();
            List<Leaf> made = fixture.run("chain", Map.of(), "complete a", "complete b", "complete d as=tax");
            List<byte[]> honest = new RecordForger(made).toBytes();
            assertThat(BpmnConstructConformanceTest.checkLastCase(fixture, before, honest)
                            .verdict())
                    .isEqualTo(CaseConformance.Verdict.CONFORMANT);
            for (int run = 0; run < RUNS; run++) {
                List<byte[]> other = run % 2 == 0 ? shuffle(honest, random) : swapTransitions(made, random);
                if (!isSame(other, honest)) {
                    assertThat(BpmnConstructConformanceTest.checkLastCase(fixture, before, other)
                                    .verdict())
                            .as("seed %d run %d: %s", seed, run, text(other))
                            .isNotEqualTo(CaseConformance.Verdict.CONFORMANT);
                }
            }
        }
    }

    private static List<byte[]> shuffle(List<byte[]> records, Random random) {
        List<byte[]> shuffled = new ArrayList<>(records);
        if (random.nextBoolean()) {
            Collections.shuffle(shuffled, random);
        } else {
            Collections.swap(shuffled, random.nextInt(shuffled.size()), random.nextInt(shuffled.size()));
        }
        return shuffled;
    }

    /** Swaps two transitions, within a record or across records. */
    private static List<byte[]> swapTransitions(List<Leaf> made, Random random) throws IOException {
        RecordForger forger = new RecordForger(made);
        ArrayNode one = transitions(forger, random);
        ArrayNode other = transitions(forger, random);
        int i = random.nextInt(one.size());
        int j = random.nextInt(other.size());
        JsonNode moved = one.get(i);
        one.set(i, other.get(j));
        other.set(j, moved);
        return forger.toBytes();
    }

    private static ArrayNode transitions(RecordForger forger, Random random) {
        List<ObjectNode> records = forger.records();
        return (ArrayNode) records.get(random.nextInt(records.size())).get("transitions");
    }

    private static boolean isSame(List<byte[]> some, List<byte[]> others) throws IOException {
        return text(some).equals(text(others));
    }

    private static String text(List<byte[]> records) throws IOException {
        StringBuilder text = new StringBuilder();
        for (byte[] record : records) {
            text.append(JsonMapper.builderWithJackson2Defaults()
                            .build()
                            .readTree(record)
                            .get("transitions"))
                    .append('\n');
        }
        return text.toString();
    }
}
