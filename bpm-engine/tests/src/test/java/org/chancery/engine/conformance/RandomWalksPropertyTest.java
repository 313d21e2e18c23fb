package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the checker accepts any path the real engine takes through a construct's model, and that witness restarts
 * do not change the results for genuine or forged records.
 */
class RandomWalksPropertyTest {

    private static final int WALKS = 1;

    @TempDir
    private Path temp;

    @Test
    void whateverTheEngineDoesIsConformant() throws Exception {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        int ended = 0;
        int all = 0;
        try (RandomCaseWalker walker = new RandomCaseWalker()) {
            for (BpmnConstructExample construct : BpmnConstructExample.all()) {
                construct
                        .calls()
                        .ifPresent(
                                called -> walker.deploy(file("called", ProcessModelBuilder.of("called", "", called))));
                byte[] text = ProcessModelBuilder.of(construct.name(), construct.facts(), construct.sketch())
                        .getBytes(StandardCharsets.UTF_8);
                String process =
                        walker.deploy(Map.of(construct.name() + ".bpmn", text)).getFirst();
                AdaptedThirdPartyModel model = new AdaptedThirdPartyModel(text);
                for (int i = 0; i < WALKS; i++) {
                    Map<String, Object> values = model.randomValues(random);
                    RandomCaseWalker.Walk walk =
                            walker.walk(process, values, codes(model, "error"), codes(model, "escalation"), random);
                    assertThat(walk.started()).as(construct + " " + walk).isTrue();
                    assertThat(walker.newResults())
                            .as(construct + " with " + values + ", " + walk + ", seed " + seed)
                            .allSatisfy(result -> {
                                assertThat(result.deviations()).isEmpty();
                                assertThat(result.unchecked()).isEmpty();
                                assertThat(result.ended().isPresent()).isEqualTo(walk.ended());
                            });
                    walker.clear();
                    ended += walk.ended() ? 1 : 0;
                    all++;
                }
                walker.undeploy();
            }
            assertRestartsChangeNothing(walker.publicRecords(), walker.texts(), random, seed);
        }
        System.out.println("RandomWalksPropertyTest: " + all + " cases, " + ended + " to their end");
        assertThat(ended).isGreaterThan(all / 2);
    }

    /** Uses the log of the walks, corrupted as by a malicious leader. */
    private void assertRestartsChangeNothing(List<byte[]> records, ModelFileSource texts, Random random, long seed)
            throws IOException {
        List<byte[]> log = new ArrayList<>(records);
        Set<String> hidden = RandomLogCorrupter.corrupt(log, random);
        ModelFileSource some = hash -> hidden.contains(hash) ? Optional.empty() : texts.findByHash(hash);
        LedgerConformance plain = new LedgerConformance(some);
        for (int leaf = 0; leaf < log.size(); leaf++) {
            plain.read(leaf, log.get(leaf));
        }
        List<String> cases =
                plain.allResults().stream().map(CaseConformance::caseName).toList();
        WitnessRestartFixture restarts = new WitnessRestartFixture(temp, log, some, cases, random);
        WitnessRestartFixture.Result expected = restarts.runWithoutRestarts();
        assertThat(expected.findings().getLast().lines()).hasSizeGreaterThan(5);
        assertThat(expected.certificates()).hasSizeGreaterThan(20);
        assertThat(expected.cases().values()).containsExactlyInAnyOrderElementsOf(plain.allResults());
        int before = restarts.fullReads();
        for (WitnessRestartFixture.StopMode stop : WitnessRestartFixture.StopMode.values()) {
            for (int cachedCases : new int[] {1, 20}) {
                assertThat(restarts.runWithRestarts(stop + " " + cachedCases, stop, cachedCases, random))
                        .as("%s, %d cases in memory, seed %d", stop, cachedCases, seed)
                        .isEqualTo(expected);
            }
            if (stop == WitnessRestartFixture.StopMode.CLOSED) {
                assertThat(restarts.fullReads() - before)
                        .as("the log is read from its first entry on by each of the two once, seed %d", seed)
                        .isEqualTo(2);
            }
        }
        System.out.println("RandomWalksPropertyTest: " + log.size() + " entries judged with restarts, "
                + expected.findings().getLast().lines().count() + " findings, "
                + expected.certificates().size() + " certificates, read from the first on "
                + restarts.fullReads() + " times");
    }

    private static Map<String, byte[]> file(String name, String text) {
        return Map.of(name + ".bpmn", text.getBytes(StandardCharsets.UTF_8));
    }

    private static Set<String> codes(AdaptedThirdPartyModel model, String kind) {
        return model.codes(kind, kind + "Code");
    }
}
