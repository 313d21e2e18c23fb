package org.chancery.processes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.chancery.engine.Comparisons.Change;
import org.chancery.engine.Comparisons.Severity;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.comparison.FileChanges;
import org.chancery.processes.est.EstService;
import org.chancery.processes.evl.EvlService;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;

/**
 * Mutates the bundled models at random, with code that is independent of the diff. Every change must be reported, no
 * semantic change may be classed as cosmetic, and reformatting must not count as a change.
 */
class ComparisonPropertyTest {

    private static final int ROUNDS = Integer.getInteger("chancery.rounds", 100);

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);

    @Test
    void noChangeOfAProcessGoesUntold() throws Exception {
        mutate(".bpmn");
    }

    @Test
    void noChangeOfADecisionGoesUntold() throws Exception {
        mutate(".dmn");
    }

    @Test
    void noChangeOfAFormGoesUntold() throws Exception {
        mutate(".form");
    }

    @Test
    void anotherSpellingIsNoChange() throws Exception {
        Map<String, String> respelt = new HashMap<>();
        for (String suffix : List.of(".bpmn", ".dmn", ".form")) {
            for (Map.Entry<String, String> file : shipped().ending(suffix).entrySet()) {
                respelt.put(file.getKey(), mutant(suffix, file.getValue()).respelt());
                assertThat(respelt.get(file.getKey())).isNotEqualTo(file.getValue());
            }
        }
        assertThat(FileChanges.between(shipped(), shipped().with(respelt))).isEmpty();
    }

    private void mutate(String suffix) throws Exception {
        List<String> files = new ArrayList<>(shipped().ending(suffix).values());
        for (int round = 0; round < ROUNDS; round++) {
            String text = files.get(random.nextInt(files.size()));
            Mutant mutant = mutant(suffix, text);
            Mutant.Mutation mutation = mutant.mutate();
            ModelFiles one = ModelFiles.of(Map.of("model" + suffix, text));
            ModelFiles other = ModelFiles.of(Map.of("model" + suffix, mutant.respelt()));

            List<Change> changes =
                    random.nextBoolean() ? FileChanges.between(one, other) : FileChanges.between(other, one);

            String which = "seed %d, round %d: %s".formatted(seed, round, mutation);
            assertThat(changes)
                    .as(which)
                    .isNotEmpty()
                    .noneMatch(change -> change.code().endsWith("unreadable"));
            assertThat(changes.getFirst().severity() != Severity.COSMETIC || mutation.mayBeCosmetic())
                    .as("%s is not cosmetic: %s", which, changes)
                    .isTrue();
            assertThat(changes).as(which).allSatisfy(change -> {
                assertThat(change.sentence(Locale.ENGLISH)).endsWith(".").doesNotContain("{subject}");
                assertThat(change.sentence(Locale.SIMPLIFIED_CHINESE)).endsWith("。");
            });
        }
    }

    private Mutant mutant(String suffix, String text) throws Exception {
        return suffix.equals(".form") ? new JsonMutant(text, random) : new XmlMutant(text, random);
    }

    private static ModelFiles shipped() {
        return ModelFiles.read(EstService.bundle(TestCalendar.legalClock()).resources())
                .with(ModelFiles.read(
                                EvlService.bundle(TestCalendar.legalClock()).resources())
                        .texts());
    }
}
