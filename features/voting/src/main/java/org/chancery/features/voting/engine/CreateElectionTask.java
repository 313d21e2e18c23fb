package org.chancery.features.voting.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.engine.RegisterReader;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.ElectionService.Reporting;
import org.chancery.features.voting.ElectionService.Terms;
import org.chancery.features.voting.belenios.ElectionParameters;
import org.chancery.features.voting.belenios.TallyRules;
import org.chancery.features.voting.board.BulletinBoard;
import org.chancery.features.voting.engine.ElectionRepository.StoredElection;

/**
 * Creates the case's election, and waits until its trustees have generated the key.
 *
 * @param name like {@code question}, {@code options} and {@code details}, the name of a variable
 * @param rollValues by field of the roll, the variable with the value that this election's voters have
 * @param threshold always a majority of the trustees. Two separate groups could each decrypt a different tally.
 */
record CreateElectionTask(
        String name,
        String question,
        String options,
        Optional<String> details,
        String roll,
        Map<String, String> rollValues,
        String pollingGroup,
        String checkingGroup,
        List<String> trustees,
        int threshold,
        int minimumBallots)
        implements TemplateTask {

    /** The BPMN error of a roll that has too few or too many voters. */
    static final String ROLL_SIZE = "roll-size";

    /** A ballot with more options would not fit into one message. */
    private static final int MAX_OPTIONS = 12;

    private static final int MAX_TEXT_LENGTH = 500;
    private static final int MAX_DETAILS_LENGTH = 4_000;

    private static final Property NAME = Property.required("electionName", TemplateProperties.VARIABLE);
    private static final Property QUESTION = Property.required("electionQuestion", TemplateProperties.VARIABLE);
    private static final Property OPTIONS = Property.required("electionOptions", TemplateProperties.VARIABLE);
    private static final Property DETAILS = Property.optional("electionDetails", TemplateProperties.VARIABLE);
    private static final Property ROLL_VALUES = Property.optional("rollValues", TemplateProperties.MAPPINGS);
    private static final Property ROLL =
            Property.required("rollRegister", TemplateProperties.CODE).withChoices(RegisterDeclaration.SUFFIX);
    private static final Property POLLING_GROUP = Property.required("pollingGroup", TemplateProperties.CODE);
    private static final Property CHECKING_GROUP = Property.required("checkingGroup", TemplateProperties.CODE);
    private static final Property TRUSTEES = Property.required(
            "trusteeGroups",
            "%1$s( *, *%1$s){1,%2$d}".formatted(TemplateProperties.CODE, BulletinBoard.MAX_TRUSTEES - 1));
    private static final Property THRESHOLD = Property.required("trusteesNeeded", "[2-9]|1\\d");
    private static final Property MINIMUM = Property.optional("minimumBallots", "[1-9]\\d{0,4}");

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "createElection",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(
                    NAME,
                    QUESTION,
                    OPTIONS,
                    DETAILS,
                    ROLL,
                    ROLL_VALUES,
                    POLLING_GROUP,
                    CHECKING_GROUP,
                    TRUSTEES,
                    THRESHOLD,
                    MINIMUM),
            task -> {
                List<String> trustees = List.of(task.get(TRUSTEES).split(" *, *"));
                int threshold = Integer.parseInt(task.get(THRESHOLD));
                task.require(THRESHOLD, threshold <= trustees.size());
                int minimum = task.find(MINIMUM).map(Integer::parseInt).orElse(TallyRules.LOWEST_MINIMUM);
                task.require(MINIMUM, TallyRules.LOWEST_MINIMUM <= minimum && minimum <= ElectionService.MAX_VOTERS);
                task.require(CHECKING_GROUP, !task.get(CHECKING_GROUP).equals(task.get(POLLING_GROUP)));
                return new CreateElectionTask(
                        task.get(NAME),
                        task.get(QUESTION),
                        task.get(OPTIONS),
                        task.find(DETAILS),
                        task.get(ROLL),
                        task.getMappings(ROLL_VALUES),
                        task.get(POLLING_GROUP),
                        task.get(CHECKING_GROUP),
                        trustees,
                        Math.max(threshold, trustees.size() / 2 + 1),
                        minimum);
            },
            true);

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        if (EngineTransaction.of(context.connection()).memberScope().isShared()) {
            throw new EngineException.NotPermitted("consortium.side-ledger", Map.of());
        }
        ElectionRepository elections = new ElectionRepository(context.connection());
        if (elections.findByCase(context.caseNumber()).isPresent()) {
            resume(context, Phase.KEY_CEREMONY);
            return;
        }
        if (!context.shard().isMain()
                || new RegisterReader(context.connection())
                        .findReadable(roll, context.processKey())
                        .filter(RegisterDeclaration::personal)
                        .isEmpty()) {
            throw new EngineException.NotPermitted("election.roll", Map.of());
        }
        List<?> answers = context.read(options) instanceof List<?> list ? list : List.of();
        String explanation = details.map(context::read).map(CaseValues::toText).orElse("");
        if (answers.size() < 2
                || explanation.length() > MAX_DETAILS_LENGTH
                || answers.size() > MAX_OPTIONS
                || answers.stream().distinct().count() < answers.size()
                || !Stream.concat(
                                Stream.concat(Stream.of(name, question), rollValues.values().stream())
                                        .map(context::read),
                                answers.stream())
                        .allMatch(value ->
                                value instanceof String text && !text.isBlank() && text.length() <= MAX_TEXT_LENGTH)) {
            throw context.error("invalid", new EngineException.NotPermitted("election.terms", Map.of()));
        }
        Terms terms = new Terms(
                (String) context.read(name),
                (String) context.read(question),
                answers.stream().map(String.class::cast).toList(),
                explanation,
                roll,
                rollValues.keySet().stream().collect(Collectors.toMap(field -> field, field ->
                        (String) context.read(rollValues.get(field)))),
                pollingGroup,
                checkingGroup,
                trustees,
                threshold,
                minimumBallots,
                Optional.empty(),
                Reporting.NONE);
        elections.insert(
                ElectionParameters.newUuid(),
                context.caseNumber(),
                context.transitions().rootId(),
                terms,
                context.executionId(),
                context.now());
    }

    /**
     * Locks the case's election, and makes it wait in this step. A step that was interrupted can thus be entered again.
     *
     * @throws EngineException.NotPermitted unless it is in one of these phases
     */
    static StoredElection resume(ServiceTaskContext context, Phase... allowed) {
        ElectionRepository elections = new ElectionRepository(context.connection());
        StoredElection election = elections
                .findByCase(context.caseNumber())
                .map(found -> elections.lock(found.id()))
                .filter(locked -> List.of(allowed).contains(locked.phase()))
                .orElseThrow(() -> new EngineException.NotPermitted("election.step-order", Map.of()));
        elections.setStep(election.id(), context.executionId());
        return election;
    }

    @Override
    public Set<String> inputs() {
        return Stream.of(Stream.of(name, question, options), details.stream(), rollValues.values().stream())
                .flatMap(names -> names)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean throwsErrors() {
        return true;
    }
}
