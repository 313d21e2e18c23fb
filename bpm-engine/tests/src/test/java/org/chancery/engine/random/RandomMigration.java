package org.chancery.engine.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.chancery.engine.OfficeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.DryRun;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.fixtures.TestActors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Deploys a randomly changed version at a random moment, and migrates the case if the preview approves that. */
final class RandomMigration implements RandomIntervention {

    private static final Actor OPERATOR = TestActors.person("p-operator", "it", Actor.Role.PROCESS_OPERATOR);
    static final Pattern FLOW =
            Pattern.compile("<sequenceFlow id='(\\w+)' sourceRef='(\\w+)' targetRef='(\\w+)'></sequenceFlow>");

    /** What replaces a flow. {@code #} makes the ids unique; the block starts at {@code in#} and ends at {@code out#}. */
    private static final List<String> BLOCKS = List.of(
            "<task id='in#'/>" + work("out#") + flow("in#", "out#"),
            "<parallelGateway id='in#'/><parallelGateway id='out#'/>" + work("a#") + work("b#") + flow("in#", "a#")
                    + flow("in#", "b#") + flow("a#", "out#") + flow("b#", "out#"),
            "<task id='in#'/><intermediateCatchEvent id='out#'><timerEventDefinition><timeDuration>PT1H</timeDuration>"
                    + "</timerEventDefinition></intermediateCatchEvent>" + flow("in#", "out#"));

    private final OfficeFixture office;
    private final RandomModel model;
    private final Random random;
    private int stepsLeft;
    private boolean succeeded;

    RandomMigration(OfficeFixture office, RandomModel model, Random random) {
        this.office = office;
        this.model = model;
        this.random = random;
        stepsLeft = random.nextInt(10);
    }

    private static String work(String id) {
        return "<serviceTask id='" + id + "' camunda:type='external' camunda:topic='it-work'/>";
    }

    private static String flow(String from, String to) {
        return "<sequenceFlow id='%1$s-%2$s' sourceRef='%1$s' targetRef='%2$s'/>".formatted(from, to);
    }

    @Override
    public String name() {
        return "migration";
    }

    @Override
    public void beforeStep(String number) throws InterruptedException {
        if (stepsLeft-- != 0) {
            return;
        }
        ProcessAdminService operations = office.node.processAdmin();
        DryRun preview;
        try {
            office.deploy(changedFiles());
            preview = operations.dryRun(OPERATOR, Request.migration(model.key, 1, 2, Map.of()));
        } catch (EngineException.ModelRefused | EngineException.NotPermitted refused) {
            return;
        }
        if (preview.items().isEmpty() || !preview.deviations().isEmpty()) {
            return;
        }
        String batch = UUID.randomUUID().toString();
        operations.submitBatch(OPERATOR, batch, preview, ProcessAdminService.Reason.MODEL_CORRECTED);
        while (operations.findBatch(OPERATOR, batch).orElseThrow().state() == ProcessAdminService.State.RUNNING) {
            Thread.sleep(5);
        }
        List<ProcessAdminService.Failure> failures = operations.failures(OPERATOR, batch);
        assertThat(failures).allMatch(failure -> failure.code().equals("operation.incompatible-case"));
        succeeded = failures.isEmpty();
    }

    /** Inserts one or two blocks, each into a flow without a condition. */
    private Map<String, String> changedFiles() {
        String xml = model.files.get(model.key + ".bpmn");
        for (int change = random.nextInt(2); change < 2; change++) {
            List<MatchResult> flows = FLOW.matcher(xml).results().toList();
            MatchResult old = flows.get(random.nextInt(flows.size()));
            String block =
                    "<sequenceFlow id='%s' sourceRef='%s' targetRef='in#'/>".formatted(old.group(1), old.group(2))
                            + BLOCKS.get(random.nextInt(BLOCKS.size()))
                            + flow("out#", old.group(3));
            xml = xml.replace(old.group(), block.replace("#", String.valueOf(change)));
        }
        Map<String, String> files = new TreeMap<>(model.files);
        files.put(model.key + ".bpmn", xml);
        return files;
    }

    @Override
    public boolean hasSucceeded() {
        return succeeded;
    }

    /** Adds a mapping that nobody has approved. */
    @Override
    public void forge(List<JsonNode> records) {
        records.stream()
                .flatMap(record -> record.path("transitions").valueStream())
                .filter(step -> step.path("type").asString("").equals("migrated"))
                .forEach(step -> ((ObjectNode) step.get("elements")).put("in1", "out1"));
    }
}
