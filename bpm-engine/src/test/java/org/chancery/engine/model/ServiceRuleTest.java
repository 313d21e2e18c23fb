package org.chancery.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Work;
import org.junit.jupiter.api.Test;

/** Tests the rules for public services. A line such as {@code start clock clerk} is a path through the process. */
class ServiceRuleTest {

    private static final Work NOTHING = context -> {};

    private static final ServiceBundle SHIPPED = new ServiceBundle(
            "shipped",
            Map.of(),
            Map.of(
                    "settles",
                            Work.Effects.setting(Status.GRANTED, Status.REFUSED).of(NOTHING),
                    "maySettle",
                            Work.Effects.setting(Status.GRANTED, Status.OPEN).of(NOTHING)));

    private static final String STEPS = """
            <startEvent id='start' camunda:formRef='f'/>
            <userTask id='clerk' camunda:candidateGroups='amr'/><userTask id='review' camunda:candidateGroups='amr'/>
            <userTask id='applicant' camunda:assignee='${applicant}'/><businessRuleTask id='table'/>
            <exclusiveGateway id='either'/><parallelGateway id='both'/><endEvent id='end'/><endEvent id='otherEnd'/>
            <serviceTask id='java' camunda:delegateExpression='${settles}'/>
            <serviceTask id='unsure' camunda:delegateExpression='${maySettle}'/>
            """
            + task("clock", "startLegalClock", "promised=5 statutory=20")
            + task("grant", "notify", "status=GRANTED")
            + task("refuse", "notify", "status=REFUSED")
            + task("ask", "notify", "status=SUPPLEMENT_ASKED");

    @Test
    void aLawfulServiceHasNoFinding() {
        assertThat(faults("", "start clock clerk either grant end", "either refuse otherEnd"))
                .isEmpty();
        assertThat(faults("", "start applicant clock table grant end")).isEmpty();
        assertThat(faults("", "start clock clerk java end")).isEmpty();
    }

    @Test
    void noDepartmentHasACaseBeforeItsClocksRun() {
        assertThat(faults("", "start clerk grant end")).containsExactly("p service.no-clock");
        assertThat(faults("", "start either clock clerk grant end", "either clerk"))
                .containsExactly("clerk service.before-clock");
    }

    @Test
    void noCaseEndsWithoutAFinalStatus() {
        assertThat(faults("", "start clock clerk either grant end", "either ask otherEnd"))
                .containsExactly("otherEnd service.no-status");
        assertThat(faults("", "start clock clerk unsure end")).containsExactly("end service.no-status");
        assertThat(faults("", "start clock both clerk grant end", "both review otherEnd"))
                .as("one of parallel branches is enough")
                .isEmpty();
        assertThat(faults("", "start clock clerk grant end", "clerk review otherEnd"))
                .as("two flows from a task are parallel too")
                .isEmpty();
        assertThat(faults("", "start clock clerk either grant end", "either ask applicant clerk"))
                .as("a loop")
                .isEmpty();
    }

    @Test
    void anEventThatTakesTheCaseAwayHasToSettleItToo() {
        String late = "<boundaryEvent id='late' attachedToRef='clerk' cancelActivity='%s'/>";
        assertThat(faults(late.formatted(true), "start clock clerk grant end", "late otherEnd"))
                .containsExactly("otherEnd service.no-status");
        assertThat(faults(late.formatted(false), "start clock clerk grant end", "late otherEnd"))
                .isEmpty();
    }

    @Test
    void whatHappensWithinASubprocessCounts() {
        String within = "<subProcess id='sub'><startEvent id='in'/>%s<endEvent id='out'/>" + flows("in step out")
                + "</subProcess>";
        assertThat(faults(within.formatted(task("step", "notify", "status=GRANTED")), "start clock sub end"))
                .isEmpty();
        assertThat(faults(within.formatted("<task id='step'/>"), "start clock sub end"))
                .containsExactly("end service.no-status");
        assertThat(faults(
                        within.formatted("<userTask id='step' camunda:candidateGroups='tax'/>"),
                        "start sub clock refuse end"))
                .containsExactly("step service.before-clock");
    }

    @Test
    void noCaseIsRefusedByAMachineAlone() {
        assertThat(faults("", "start clock table either grant end", "either refuse otherEnd"))
                .containsExactly("refuse service.refused-by-machine");
        assertThat(faults("", "start clock clerk table java end"))
                .as("a clerk who came before the table has not seen what it says")
                .containsExactly("java service.refused-by-machine");
        assertThat(faults("", "start clock table clerk refuse end")).isEmpty();
        assertThat(faults("", "start clock table refuse applicant review end"))
                .as("an appeal")
                .isEmpty();
    }

    @Test
    void aRefusalBecauseADepartmentDidNotAnswerIsByAMachine() {
        String beside = "<boundaryEvent id='off' attachedToRef='clerk'><%sEventDefinition/></boundaryEvent>";
        assertThat(faults(beside.formatted("timer"), "start clock clerk grant end", "off refuse otherEnd"))
                .containsExactly("refuse service.refused-by-machine");
        assertThat(faults(beside.formatted("error"), "start clock clerk grant end", "off refuse otherEnd"))
                .as("the clerk raises it")
                .isEmpty();
    }

    @Test
    void aTableThatRefusesByAnErrorOutOfASubprocessIsAMachineToo() {
        String within = """
                <subProcess id='sub'><startEvent id='in'/><businessRuleTask id='rule'/><exclusiveGateway id='fit'/>
                <endEvent id='out'/><endEvent id='unfit'><errorEventDefinition/></endEvent>%s</subProcess>
                <boundaryEvent id='caught' attachedToRef='sub'><errorEventDefinition/></boundaryEvent>""".formatted(flows("in rule fit out", "fit unfit"));
        assertThat(faults(within, "start clock clerk sub grant end", "caught refuse otherEnd"))
                .containsExactly("refuse service.refused-by-machine");
        assertThat(faults(within, "start clock clerk sub grant end", "caught review refuse otherEnd"))
                .isEmpty();
    }

    @Test
    void aLongServiceIsFollowedButNotOneWithMillionsOfWays() {
        assertThat(faults(many(3_000, "<task id='t#'/>"), "start clock" + many(3_000, " t#") + " end"))
                .containsExactly("end service.no-status");
        String tangle = "<subProcess id='sub'>" + many(1_500, "<endEvent id='e#'/>") + "</subProcess>"
                + many(1_500, "<sequenceFlow id='f#' sourceRef='sub' targetRef='end'/>");
        assertThat(faults(tangle, "start clock grant sub")).containsExactly("p service.too-intricate");
    }

    @Test
    void eachCaseCanBeRatedAndABadRatingReachesSomebody() {
        assertThat(faults("", "start clock grant clerk review clerk")).containsExactly("p service.never-rated");
        assertThat(found(new ServiceRule(List.of()), STEPS + flows("start clock grant end"), false))
                .containsExactly("p service.no-follow-up");
    }

    @Test
    void aTemplateThatIsSetUpWronglyIsNamedWithItsProperty() {
        assertThat(Stream.of(
                                task("t", "issue", "register=stall prefix=ST- numberIn=number"),
                                task("t", "issue", "register=chancery.schema numberIn=number"),
                                task("t", "issue", "register=stall numberIn=caseNumber"),
                                task("t", "issue", "register=stall prefix=$ numberIn=number"),
                                task("t", "notify", "status=DONE"),
                                task("t", "startLegalClock", "office=amr promised=21 statutory=20"),
                                task("t", "startLegalClock", "office=amr promised=5"),
                                task("t", "startLegalClock", "promised=5 statutory=20"),
                                "<endEvent id='t'><messageEventDefinition camunda:delegateExpression='${notify}'/></endEvent>",
                                "<serviceTask id='t' camunda:type='external' camunda:topic='twin-read'/>")
                        .flatMap(element -> found(new TemplateRule(), element, true).stream()))
                .map(finding -> finding.replace("t model.template.", ""))
                .containsExactly(
                        "register",
                        "numberIn",
                        "prefix",
                        "status",
                        "promised",
                        "statutory",
                        "office",
                        "place",
                        "purpose");
    }

    private static List<String> faults(String more, String... ways) {
        return found(new ServiceRule(List.of(SHIPPED)), STEPS + more + flows(ways), true);
    }

    private static List<String> found(Rule rule, String elements, boolean followUp) {
        Files files = OneLineModels.CHECK.read(
                Map.of("p.bpmn", OneLineModels.bytes(OneLineModels.process(elements))),
                key -> followUp,
                new ArrayList<>());
        assertThat(files.processes()).hasSize(1);
        return rule.check(files)
                .map(finding -> finding.element() + " " + finding.code())
                .toList();
    }

    private static String many(int times, String numbered) {
        return IntStream.range(0, times)
                .mapToObj(number -> numbered.replace("#", String.valueOf(number)))
                .collect(Collectors.joining());
    }

    private static String flows(String... ways) {
        StringBuilder flows = new StringBuilder();
        for (String way : ways) {
            String[] steps = way.split(" ");
            for (int i = 1; i < steps.length; i++) {
                flows.append("<sequenceFlow id='%1$s-%2$s' sourceRef='%1$s' targetRef='%2$s'/>"
                        .formatted(steps[i - 1], steps[i]));
            }
        }
        return flows.toString();
    }

    private static String task(String id, String work, String properties) {
        return "<serviceTask id='%s' camunda:delegateExpression='${%s}'><extensionElements><camunda:properties>%s"
                        .formatted(
                                id,
                                work,
                                properties.replaceAll("(\\S+)=(\\S+)", "<camunda:property name='$1' value='$2'/>"))
                + "</camunda:properties></extensionElements></serviceTask>";
    }
}
