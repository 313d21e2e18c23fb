package org.chancery.features.voting.engine;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.ElectionService.Outcome;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.ElectionService.Reporting;
import org.chancery.features.voting.board.BulletinBoard.Turnout;
import org.chancery.features.voting.engine.ElectionRepository.StoredElection;

/**
 * Seals the ballot box, and waits until enough trustees have decrypted the tally. A case has one election, so the
 * variables with the result have fixed names.
 *
 * @param paperCounts the name of a variable that lists the blank paper ballots, and then those for each option
 * @param keepsFewUnopened whether the paper ballots, or the online ones, are left out of the result if they are fewer
 *     than the election's minimum. The model must then decide whether they could have changed the outcome.
 */
record TallyTask(Optional<String> paperCounts, boolean keepsFewUnopened) implements TemplateTask {

    /** The BPMN error of an election that is {@link Phase#VOID}. */
    static final String TOO_FEW = "too-few";

    private static final String ELIGIBLE = "eligibleVoters";
    private static final String CAST = "votesCast";
    private static final String BY_OPTION = "votesByOption";
    private static final String UNOPENED = "unopenedBallots";

    private static final Property PAPER_COUNTS = Property.optional("paperCounts", TemplateProperties.VARIABLE);
    private static final Property KEEP_FEW_UNOPENED =
            Property.optional("keepFewUnopened", "true|false").withChoices("yesOrNo");

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "tallyElection",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(PAPER_COUNTS, KEEP_FEW_UNOPENED),
            task -> new TallyTask(task.find(PAPER_COUNTS), task.isTrue(KEEP_FEW_UNOPENED)),
            true);

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        StoredElection election = CreateElectionTask.resume(
                context, Phase.OPEN, Phase.CLOSED, Phase.SEALING, Phase.DECRYPTING, Phase.VOID);
        if (!election.phase().acceptsPaperVotes()) {
            return; // the step is entered again
        }
        if (election.phase() == Phase.OPEN
                && context.now().isBefore(election.closesAt().orElseThrow())) {
            throw new EngineException.NotPermitted("election.step-order", Map.of());
        }
        int choices = election.terms().options().size() + 1;
        List<Integer> counts =
                paperCounts.map(variable -> toCounts(context.read(variable))).orElse(Collections.nCopies(choices, 0));
        int voters = election.confirmedVoters().cardinality();
        boolean unopened = keepsFewUnopened && voters < election.terms().minimumBallots();
        if (counts.size() != choices
                || counts.contains(-1)
                || counts.stream().mapToInt(count -> count).sum() != (unopened ? 0 : voters)) {
            String code = unopened ? "election.paper-unopened" : "election.paper-counts";
            throw context.error("invalid", new EngineException.NotPermitted(code, Map.of("voters", voters)));
        }
        ElectionRepository elections = new ElectionRepository(context.connection());
        elections.setPaperCounts(election.id(), counts);
        elections.setReporting(election, new Reporting(keepsFewUnopened, Map.of()));
        elections.setPhase(election.id(), Phase.SEALING);
    }

    /** Returns -1 for an item that is not a possible count. */
    private static List<Integer> toCounts(Object value) {
        return (value instanceof List<?> list ? list : List.of())
                .stream()
                        .map(item -> item instanceof Number number
                                        && number.doubleValue() == number.intValue()
                                        && number.intValue() >= 0
                                        && number.intValue() <= ElectionService.MAX_VOTERS
                                ? number.intValue()
                                : -1)
                        .toList();
    }

    static Map<String, Object> toVariables(Turnout turnout, Outcome outcome) {
        List<Integer> totals = outcome.totals();
        return Map.of(
                ELIGIBLE, CaseValues.normalize(turnout.voters()),
                CAST, CaseValues.normalize(turnout.counted() + turnout.paperVoters()),
                UNOPENED, CaseValues.normalize(outcome.unopened()),
                BY_OPTION, CaseValues.normalize(totals.subList(1, totals.size())));
    }

    @Override
    public Set<String> inputs() {
        return paperCounts.stream().collect(Collectors.toSet());
    }

    @Override
    public Map<String, StaticType> outputs() {
        return Map.of(
                ELIGIBLE, StaticType.NUMBER,
                CAST, StaticType.NUMBER,
                UNOPENED, StaticType.NUMBER,
                BY_OPTION, StaticType.LIST);
    }

    @Override
    public boolean throwsErrors() {
        return true;
    }

    @Override
    public boolean hasLastingEffect() {
        return true;
    }
}
