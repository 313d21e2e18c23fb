package org.chancery.engine.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.console.notifications.NotificationFormatter;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.cases.NextAction;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.notification.NotificationService.CaseNotification;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.engine.api.printing.PrintService.LetterKind;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.scenario.ScenarioEnvironment;
import org.chancery.engine.scenario.ScenarioInterpreter;
import org.chancery.engine.scenario.ScenarioScript;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.processes.ShippedPacks;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.task.Task;
import org.operaton.bpm.model.bpmn.instance.BoundaryEvent;
import org.operaton.bpm.model.bpmn.instance.ExtensionElements;
import org.operaton.bpm.model.bpmn.instance.StartEvent;
import org.operaton.bpm.model.bpmn.instance.UserTask;
import org.operaton.bpm.model.bpmn.instance.operaton.OperatonProperties;
import org.operaton.bpm.model.xml.instance.ModelElementInstance;

/**
 * Walks every shipped scenario, and checks after each line that whoever a case waits for is told what to do and by
 * when, and that nobody else is (I13). The expected actions come from Operaton's own queries and model API.
 */
@Tag(Suite.FAULTS)
class NextActionScenarioIT {
    private static final Pattern NOTHING_NEEDED =
            Pattern.compile("(?i)not need to do|nothing (more )?is needed|if we need anything|无需|如需您配合");
    private static final NotificationFormatter FORMATTER = new NotificationFormatter(
            new MessageBundles(List.of("org.chancery.console.messages")),
            new DateTimeFormats(ZoneId.of("Asia/Shanghai")));

    /** The party that pays in each pack where the applicant does not. */
    private static final Map<String, String> PAYERS = Map.of("property-transfer", "buyer");

    private static final Set<String> SEEN = new TreeSet<>();

    private static final Set<String> UNEXPLAINED = new TreeSet<>();

    private record Expected(String element, Optional<Instant> due) {}

    @TestFactory
    Stream<DynamicTest> everyoneIsToldWhatToDoAndByWhen() {
        return ShippedPacks.available().stream()
                .map(pack ->
                        DynamicTest.dynamicTest(pack.manifest().orElseThrow().process(), () -> walk(pack)));
    }

    @AfterAll
    static void scenariosReachedEveryKindOfAction() {
        assertThat(UNEXPLAINED).as("letters without a reason").isEmpty();
        assertThat(SEEN)
                .contains("letter ACCEPTANCE", "letter CORRECTIONS", "letter REVOCATION")
                .contains("letter RESULT", "letter NOTICE")
                .contains("supplement TASK ENDS", "confirm TASK ENDS", "answer TASK CONTINUES", "exam TASK WAITS")
                .contains("payDeposit PAYMENT CONTINUES", "openBid TASK CONTINUES", "deposit PAYMENT ENDS")
                .contains("agree INVITATION ENDS", "signAsSeller TASK ENDS", "examine INSTRUCTION WAITS")
                .noneMatch(action -> action.startsWith("withdraw") || action.startsWith("reportIncident"));
    }

    private static void walk(ModelFiles pack) {
        try (PackSandbox sandbox = new PackSandbox(pack)) {
            pack.filterBySuffix(ModelFiles.SCENARIO).forEach((file, text) -> {
                if (new ScenarioScript(text).definesOnlyDefaults()) {
                    return;
                }
                ScenarioInterpreter interpreter = sandbox.reset(pack, ScenarioActors::named);
                ScenarioEnvironment environment = interpreter.driver().environment();
                for (String line : text.split("\\n(?=[^\\s#])")) {
                    PackSandbox.play(interpreter, line);
                    environment.cases().list(ScenarioActors.AUDITOR, "", 0, 100).stream()
                            .filter(summary -> summary.ended().isEmpty())
                            .forEach(summary -> check(environment, summary, file + ": " + line));
                }
                environment
                        .cases()
                        .list(ScenarioActors.AUDITOR, "", 0, 100)
                        .forEach(summary -> checkLetters(environment, summary, file));
            });
        }
    }

    private static void check(ScenarioEnvironment environment, CaseService.Summary summary, String where) {
        CaseEntity file = environment
                .transactions()
                .run(connection -> new CaseRepository(connection).findByNumber(summary.number()))
                .orElseThrow();
        if (file.isExOfficio()) {
            return;
        }
        Map<String, String> people = new HashMap<>(Map.of("applicant", file.applicant()));
        environment.service(PartyService.class).list(citizen(file.applicant()), file.number()).stream()
                .filter(party -> party.personId().isPresent())
                .forEach(party -> people.put(party.name(), party.personId().get()));
        Map<String, List<Expected>> expected = findExpected(environment.engine(), file, people);

        for (String person : people.values()) {
            List<NextAction> actions = environment.cases().nextActions(citizen(person), file.number());
            assertThat(actions)
                    .as(where)
                    .map(action -> new Expected(action.element(), action.due()))
                    .containsExactlyInAnyOrderElementsOf(expected.getOrDefault(person, List.of()));
            actions.forEach(action -> SEEN.add(action.element() + " " + action.kind() + " " + action.ifMissed()));
            if (!actions.isEmpty()) {
                checkNotifications(environment, file, person, actions, where);
            }
        }
    }

    /** Each decision has its letter, and one that asks or refuses says why. */
    private static void checkLetters(ScenarioEnvironment environment, CaseService.Summary summary, String where) {
        CaseEntity file = environment
                .transactions()
                .run(connection -> new CaseRepository(connection).findByNumber(summary.number()))
                .orElseThrow();
        PrintService printing = environment.service(PrintService.class);
        List<PrintService.Letter> letters = printing.listLetters(citizen(file.applicant()), file.number());
        if (!file.isExOfficio() && Set.of(Status.GRANTED, Status.REFUSED).contains(summary.status())) {
            assertThat(letters)
                    .as(where)
                    .extracting(PrintService.Letter::kind)
                    .contains(summary.status() == Status.GRANTED ? LetterKind.GRANT : LetterKind.REFUSAL);
        }
        for (PrintService.Letter letter : letters) {
            DocumentContent content = printing.readLetter(citizen(file.applicant()), file.number(), letter.number());
            Status status = content.letter().orElseThrow().status();
            SEEN.add("letter " + letter.kind());
            assertThat(content.fields())
                    .as(where)
                    .extracting(DocumentContent.Field::key)
                    .doesNotContain("riskScore");
            if (summary.service().equals("tax-audit") && letter.kind() == LetterKind.NOTICE) {
                Map<String, Object> printed = new HashMap<>();
                content.fields()
                        .forEach(field -> printed.put(field.key(), field.value().orElseThrow()));
                assertThat(printed)
                        .containsEntry(PrintService.ADDRESSEE_FIELD, "南京示例机电有限公司")
                        .containsKey("lastDayToPay");
                assertThat(printed.get("taxOwed").toString()).matches("\\d+\\.\\d\\d");
            }
            if (Set.of(LetterKind.CORRECTIONS, LetterKind.REFUSAL, LetterKind.REVOCATION)
                            .contains(letter.kind())
                    && content.fields().isEmpty()
                    && !environment.models().texts(content.definitionId(), "en").containsKey("status." + status)) {
                UNEXPLAINED.add(summary.service() + " " + letter.kind() + " in " + where);
            }
        }
    }

    private static void checkNotifications(
            ScenarioEnvironment environment, CaseEntity file, String person, List<NextAction> actions, String where) {
        List<CaseNotification> told = environment.service(NotificationService.class).list(citizen(person), 500).stream()
                .filter(notification -> notification.caseNumber().equals(file.number()))
                .toList();
        assertThat(told.stream().flatMap(notification -> notification.action().stream()))
                .as(where)
                .containsAll(actions);

        List<CaseNotification> sinceAsked = told.reversed().stream()
                .dropWhile(notification ->
                        notification.action().filter(actions::contains).isEmpty())
                .toList();
        for (Locale locale : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            for (CaseNotification notification : sinceAsked) {
                Map<String, String> texts =
                        notification.modelTexts(id -> environment.models().texts(id, locale.toLanguageTag()));
                String message = String.join(" ", FORMATTER.sentences(notification, texts, locale));
                assertThat(message).as(where).doesNotContainPattern(NOTHING_NEEDED);
                notification
                        .action()
                        .flatMap(NextAction::due)
                        .ifPresent(due -> assertThat(message)
                                .as(where)
                                .contains(FORMATTER.time().dateTime(due, locale)));
            }
        }
    }

    /** Returns by person what the case waits for. The applicant has to invite a party that has not joined. */
    private static Map<String, List<Expected>> findExpected(
            ProcessEngine engine, CaseEntity file, Map<String, String> people) {
        Map<String, List<Expected>> expected = new HashMap<>();
        for (Task task : engine.getTaskService()
                .createTaskQuery()
                .processInstanceBusinessKey(file.number())
                .list()) {
            UserTask step = (UserTask) element(engine, task.getProcessDefinitionId(), task.getTaskDefinitionKey());
            Optional<Instant> due = findTimer(engine, task.getProcessInstanceId(), step)
                    .or(() -> Optional.ofNullable(task.getDueDate()).map(Date::toInstant));
            property(step, "waitsFor")
                    .or(() -> property(step, "party"))
                    .or(() -> Optional.of("applicant").filter(_ -> step.getOperatonCandidateGroups() == null))
                    .filter(_ -> property(step, "optionalTask").isEmpty())
                    .ifPresent(role -> expected.computeIfAbsent(
                                    people.getOrDefault(role, file.applicant()), _ -> new ArrayList<>())
                            .add(new Expected(step.getId(), due)));
        }
        engine.getExternalTaskService().createExternalTaskQuery().list().stream()
                .filter(task -> file.number().equals(task.getBusinessKey()))
                .forEach(task -> {
                    ModelElementInstance step = element(engine, task.getProcessDefinitionId(), task.getActivityId());
                    Optional.of(PAYERS.getOrDefault(file.service(), "applicant"))
                            .filter(_ -> task.getTopicName().contains("collectPayment"))
                            .or(() -> property(step, "waitsFor"))
                            .ifPresent(role -> expected.computeIfAbsent(people.get(role), _ -> new ArrayList<>())
                                    .add(new Expected(
                                            task.getActivityId(),
                                            findTimer(engine, task.getProcessInstanceId(), step))));
                });
        return expected;
    }

    /** Returns the first timer that would cancel the step, directly or with a subprocess around it. */
    private static Optional<Instant> findTimer(ProcessEngine engine, String instanceId, ModelElementInstance step) {
        List<ModelElementInstance> scopes = Stream.iterate(
                        step, scope -> scope != null, ModelElementInstance::getParentElement)
                .toList();
        return engine.getManagementService().createJobQuery().processInstanceId(instanceId).timers().list().stream()
                .filter(job -> {
                    String id = engine.getManagementService()
                            .createJobDefinitionQuery()
                            .jobDefinitionId(job.getJobDefinitionId())
                            .singleResult()
                            .getActivityId();
                    return switch (element(engine, job.getProcessDefinitionId(), id)) {
                        case BoundaryEvent timer -> timer.cancelActivity() && scopes.contains(timer.getAttachedTo());
                        case StartEvent timer ->
                            timer.isInterrupting()
                                    && scopes.contains(timer.getParentElement().getParentElement());
                        default -> false;
                    };
                })
                .map(job -> job.getDuedate().toInstant())
                .min(Comparator.naturalOrder());
    }

    private static ModelElementInstance element(ProcessEngine engine, String definitionId, String id) {
        return engine.getRepositoryService().getBpmnModelInstance(definitionId).getModelElementById(id);
    }

    private static Optional<String> property(ModelElementInstance step, String name) {
        return Stream.ofNullable(step.getUniqueChildElementByType(ExtensionElements.class))
                .flatMap(extensions -> extensions.getChildElementsByType(OperatonProperties.class).stream())
                .map(OperatonProperties::getOperatonProperties)
                .flatMap(Collection::stream)
                .filter(property -> name.equals(property.getAttributeValue("name")))
                .map(property -> property.getAttributeValue("value"))
                .findFirst();
    }

    private static Actor citizen(String personId) {
        return new Actor(personId, "public", Set.of(Actor.Role.APPLICANT), Set.of());
    }
}
