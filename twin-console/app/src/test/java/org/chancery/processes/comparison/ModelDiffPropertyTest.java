package org.chancery.processes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelDiffService.Change;
import org.chancery.engine.api.workbench.ModelDiffService.Severity;
import org.chancery.engine.modeldiff.ModelFilesDiff;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;

/**
 * Mutates the bundled models at random, with code that is independent of the diff. Every change must be reported, no
 * semantic change may be classed as cosmetic, and reformatting must not count as a change.
 */
public class ModelDiffPropertyTest {

    private static final int ROUNDS = Integer.getInteger("chancery.rounds", 100);

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);

    @Test
    public void everyProcessChangeIsReported() throws Exception {
        mutate(".bpmn");
    }

    @Test
    public void everyDecisionChangeIsReported() throws Exception {
        mutate(".dmn");
    }

    @Test
    public void everyFormChangeIsReported() throws Exception {
        mutate(".form");
    }

    @Test
    public void anotherSpellingIsNoChange() throws Exception {
        Map<String, String> reformatted = new HashMap<>();
        for (String suffix : List.of(".bpmn", ".dmn", ".form")) {
            for (Map.Entry<String, String> file :
                    shipped().filterBySuffix(suffix).entrySet()) {
                reformatted.put(file.getKey(), mutator(suffix, file.getValue()).reformat());
                assertThat(reformatted.get(file.getKey())).isNotEqualTo(file.getValue());
            }
        }
        assertThat(ModelFilesDiff.between(shipped(), shipped().with(reformatted)))
                .isEmpty();
    }

    private void mutate(String suffix) throws Exception {
        List<String> files = new ArrayList<>(shipped().filterBySuffix(suffix).values());
        for (int round = 0; round < ROUNDS; round++) {
            String text = files.get(random.nextInt(files.size()));
            ModelMutator mutator = mutator(suffix, text);
            ModelMutator.Mutation mutation = mutator.mutate();
            ModelFiles one = ModelFiles.of(Map.of("model" + suffix, text));
            ModelFiles other = ModelFiles.of(Map.of("model" + suffix, mutator.reformat()));

            List<Change> changes =
                    random.nextBoolean() ? ModelFilesDiff.between(one, other) : ModelFilesDiff.between(other, one);

            String which = "seed %d, round %d: %s".formatted(seed, round, mutation);
            assertThat(changes)
                    .as(which)
                    .isNotEmpty()
                    .noneMatch(change -> change.code().endsWith("unreadable"));
            assertThat(changes.getFirst().severity() != Severity.COSMETIC || mutation.mayBeCosmetic())
                    .as("%s is not cosmetic: %s", which, changes)
                    .isTrue();
            assertThat(changes).as(which).allSatisfy(change -> {
                assertThat(change.message(Locale.ENGLISH)).endsWith(".").doesNotContain("{subject}");
                assertThat(change.message(Locale.SIMPLIFIED_CHINESE)).endsWith("。");
            });
        }
    }

    private ModelMutator mutator(String suffix, String text) throws Exception {
        return suffix.equals(".form") ? new JsonModelMutator(text, random) : new XmlModelMutator(text, random);
    }

    /** Returns the models to mutate. A feature that ships its own overrides this. */
    protected ModelFiles shipped() {
        return ModelFiles.read(ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, TestCalendar.legalClock())
                .resources());
    }
}
