package org.chancery.engine.printing;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.cases.CaseService.Step;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.model.ServiceOutline;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.engine.api.printing.PrintService.Letter;
import org.chancery.engine.api.printing.PrintService.LetterKind;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.engine.notification.SendNoticeTask;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.template.SetStatusTask;
import org.chancery.engine.template.StartClockTask;

/** Derives a case's letters from its records, as its applicant sees them. */
record LetterReader(ModuleContext context, Actor applicant, CaseEntity file) {

    private static final String GENERAL_OFFICE = "office";

    /** A letter, and the step that it reports. */
    private record FormalStep(Letter letter, Step step) {}

    List<Letter> list() {
        return findFormalSteps(context.cases().auditTrail(applicant, file.number())).stream()
                .map(FormalStep::letter)
                .toList();
    }

    /** Later records only append to the list, so a letter keeps its number. */
    private List<FormalStep> findFormalSteps(List<Step> trail) {
        List<FormalStep> found = new ArrayList<>();
        BiConsumer<LetterKind, Step> add = (kind, step) ->
                found.add(new FormalStep(new Letter(found.size() + 1, kind, dayOf(step.at()), step.leaf()), step));
        Status status = Status.OPEN;
        boolean clockRuns = false;
        boolean examined = false;
        for (List<Step> record : trail.stream()
                .collect(Collectors.groupingBy(Step::leaf, TreeMap::new, Collectors.toList()))
                .values()) {
            Step last = record.getLast();
            Status before = status;
            for (Step step : record) {
                if (step.transition().equals("status") && step.details().get("facts") instanceof Map<?, ?> facts) {
                    status = Status.valueOf((String) facts.get("status"));
                }
                // A rule counts only before the clock: many models start that first, and check the application later.
                examined |= step.transition().equals("decision")
                        ? !clockRuns
                        : isCompletedByStaff(step) && !found.isEmpty();
                clockRuns |= step.transition().equals("clock-started");
            }
            if (found.isEmpty()) {
                add.accept(LetterKind.RECEIPT, last);
            }
            Optional<Step> request =
                    record.stream().filter(LetterReader::asksApplicant).findFirst();
            if (request.isPresent()) {
                add.accept(LetterKind.CORRECTIONS, request.get());
            } else if (status == Status.OPEN
                    && clockRuns
                    && examined
                    && found.stream().noneMatch(one -> one.letter().kind() == LetterKind.ACCEPTANCE)) {
                add.accept(LetterKind.ACCEPTANCE, last);
            } else if (status != before) {
                classify(before, status).ifPresent(kind -> add.accept(kind, last));
            }
            boolean decided = found.getLast().letter().kind().isDecision()
                    && found.getLast().step().leaf() == last.leaf();
            if (!decided && !findChosenFields(trail, last.leaf()).isEmpty()) {
                add.accept(status == before || status == Status.OPEN ? LetterKind.NOTICE : LetterKind.RESULT, last);
            }
        }
        return found;
    }

    /** Returns the {@code letterFields} of a record's steps, in the version that the case had then. */
    private List<String> findChosenFields(List<Step> trail, long leaf) {
        boolean migratedSince = trail.stream()
                .anyMatch(step -> step.leaf() > leaf && step.transition().equals("migrated"));
        ProcessMetadata process = context.models()
                .process(
                        migratedSince
                                ? context.cases()
                                        .view(applicant, file.number(), leaf)
                                        .definitionId()
                                : file.definitionId());
        return trail.stream()
                .filter(step -> step.leaf() == leaf)
                .flatMap(step -> switch (process.templates().get(step.element())) {
                    case SetStatusTask task -> task.letterFields().stream();
                    case SendNoticeTask task -> task.letterFields().stream();
                    case null, default -> Stream.<String>empty();
                })
                .distinct()
                .toList();
    }

    private boolean isCompletedByStaff(Step step) {
        return step.transition().equals("completed")
                && !Set.of("", Actor.PUBLIC).contains(step.organisation())
                && !step.actor().equals(file.applicant());
    }

    private static Optional<LetterKind> classify(Status before, Status status) {
        return Optional.ofNullable(
                switch (status) {
                    case SUPPLEMENT_ASKED -> LetterKind.CORRECTIONS;
                    case GRANTED, GRANTED_IN_PART -> LetterKind.GRANT;
                    case REFUSED -> LetterKind.REFUSAL;
                    case TERMINATED ->
                        before == Status.GRANTED || before == Status.GRANTED_IN_PART ? LetterKind.REVOCATION : null;
                    default -> null;
                });
    }

    private static boolean asksApplicant(Step step) {
        return step.transition().equals("request-opened")
                && StandardActionService.Kind.APPLICANT
                        .name()
                        .equals(step.details().get("kind"));
    }

    Optional<DocumentContent> read(int number) {
        List<Step> trail = context.cases().auditTrail(applicant, file.number());
        return findFormalSteps(trail).stream()
                .filter(one -> one.letter().number() == number)
                .findFirst()
                .map(one -> toContent(one.letter(), one.step(), trail));
    }

    private DocumentContent toContent(Letter letter, Step step, List<Step> trail) {
        CaseService.View then = context.cases().view(applicant, file.number(), step.leaf());
        ProcessMetadata process = context.models().process(then.definitionId());
        Optional<Instant> due = switch (letter.kind()) {
            case ACCEPTANCE -> then.summary().promised();
            case CORRECTIONS ->
                Optional.ofNullable((String) step.details().get("due")).map(Instant::parse);
            default -> Optional.empty();
        };
        List<DocumentContent.Field> fields = new ArrayList<>();
        if (asksApplicant(step)) {
            fields.add(readRequest(step));
        } else {
            List<String> chosen = letter.kind().isDecision() || letter.kind() == LetterKind.NOTICE
                    ? findChosenFields(trail, letter.leaf())
                    : List.of();
            fields.addAll(select(then, chosen.isEmpty() ? explanation(letter.kind(), then, process) : chosen));
            findNotices(letter, trail, process).forEach(fields::add);
        }
        // A typed name would let an applicant get a sealed letter to anyone.
        process.letterAddressee()
                .filter(key ->
                        context.models().outline(then.definitionId()).source(key) == ServiceOutline.Source.COMPUTED)
                .flatMap(key -> select(then, List.of(key)).stream().findFirst())
                .ifPresent(
                        name -> fields.add(new DocumentContent.Field(PrintService.ADDRESSEE_FIELD, "", name.value())));
        return new DocumentContent(
                file.number(),
                letter.name(),
                letter.kind().type(),
                then.definitionId(),
                findResponsibleOffice(process),
                letter.date(),
                fields,
                findSubjects(),
                Optional.of(new DocumentContent.LetterDetails(
                        letter,
                        file.applicant(),
                        dayOf(file.startedAt()),
                        then.summary().status(),
                        letter.kind().isDecision()
                                && file.status() != then.summary().status(),
                        due.map(this::dayOf),
                        process.legalBasis())));
    }

    /** Returns the office that the legal clock names, and not the last one to act, which may be a bank. */
    private static String findResponsibleOffice(ProcessMetadata process) {
        return Stream.concat(
                        process.templates().values().stream()
                                .flatMap(task -> task instanceof StartClockTask clock
                                        ? Stream.of(clock.limits().office())
                                        : Stream.empty())
                                .sorted(),
                        process.taskGroups().values().stream()
                                .flatMap(Set::stream)
                                .sorted())
                .findFirst()
                .orElse(GENERAL_OFFICE);
    }

    /** Returns the keys of the fields that explain the step. */
    private List<String> explanation(LetterKind kind, CaseService.View then, ProcessMetadata process) {
        ServiceOutline outline = context.models().outline(then.definitionId());
        if (kind == LetterKind.REFUSAL
                || kind == LetterKind.REVOCATION
                || kind == LetterKind.GRANT && process.reviewsAppeals()) {
            return process.reasonFields();
        }
        if (kind == LetterKind.GRANT) {
            return then.fields().stream()
                    .map(CaseService.Field::name)
                    .filter(key -> outline.fields().get(key) instanceof ServiceOutline.Field field
                            && field.result()
                            && field.source() != ServiceOutline.Source.STAFF)
                    .toList();
        }
        Set<String> forms = outline.tasks().stream()
                .filter(task -> kind == LetterKind.CORRECTIONS
                        && task.groups().isEmpty()
                        && task.party().isEmpty()
                        && then.tokens().contains(task.element()))
                .map(task -> process.taskForms().get(task.element()))
                .collect(Collectors.toSet());
        return context.models()
                .forms(then.definitionId())
                .filter(form -> forms.contains(form.id()))
                .flatMap(form -> form.fields().stream())
                .filter(field -> field.readOnly() && outline.source(field.key()) != ServiceOutline.Source.APPLICATION)
                .map(FormField::key)
                .distinct()
                .toList();
    }

    private List<DocumentContent.Field> select(CaseService.View view, List<String> keys) {
        return keys.stream()
                .flatMap(key ->
                        view.fields().stream().filter(field -> field.name().equals(key)))
                .filter(field -> field.state() != CaseService.Field.State.HIDDEN
                        && !field.value().equals(Optional.of("")))
                .map(field -> new DocumentContent.Field(
                        field.name(),
                        field.labels().getOrDefault("zh-CN", field.name()),
                        field.value().map(text -> toValue(view, field.name(), text))))
                .toList();
    }

    /** Returns a number with at least as many decimals as its forms allow, and any other value as its text. */
    private Object toValue(CaseService.View view, String key, String text) {
        return context.models()
                .forms(view.definitionId())
                .flatMap(form -> form.field(key).stream())
                .filter(field -> field.kind() == FormField.Kind.NUMBER && text.matches("-?\\d+(\\.\\d+)?"))
                .map(field -> field.limits().decimals().orElse(0))
                .max(Integer::compare)
                .<Object>map(decimals -> {
                    BigDecimal number = new BigDecimal(text);
                    return number.setScale(Math.max(decimals, number.scale()));
                })
                .orElse(text);
    }

    /** Some models explain a decision with a notice in the same record. One with variables cannot be repeated later. */
    private static Stream<DocumentContent.Field> findNotices(Letter letter, List<Step> trail, ProcessMetadata process) {
        return trail.stream()
                .filter(step -> letter.kind().isDecision() && step.leaf() == letter.leaf())
                .map(Step::element)
                .distinct()
                .flatMap(element -> process.templates().get(element) instanceof SendNoticeTask notice
                                && notice.inputs().isEmpty()
                        ? Stream.of(
                                new DocumentContent.Field(PrintService.NOTICE_FIELD, "", Optional.of(notice.texts())))
                        : Stream.empty());
    }

    private DocumentContent.Field readRequest(Step step) {
        DocumentService.Comment question = context
                .services()
                .direct()
                .service(StandardActionService.class)
                .correspondence(applicant, file.number())
                .requests()
                .stream()
                .filter(request -> request.id().equals(step.details().get("request")))
                .map(StandardActionService.Request::question)
                .filter(found -> found.state() != DocumentService.State.UNREADABLE)
                .findFirst()
                .orElseThrow(() -> new EngineException.NotCurrent(null));
        return new DocumentContent.Field(
                PrintService.REQUEST_FIELD,
                step.organisation(),
                question.state() == DocumentService.State.SHOWN ? Optional.of(question.text()) : Optional.empty());
    }

    /** A clerk's text can be about anyone in the case. */
    private Set<String> findSubjects() {
        return context.transactions().run(connection -> {
            EngineTransaction transaction = EngineTransaction.of(connection);
            transaction.cases().findByNumber(file.number()); // it may be archived
            Set<String> subjects = new TreeSet<>(Set.of(file.applicant()));
            transaction
                    .personalFields(context.keys())
                    .findReadable(file.number())
                    .forEach(field -> subjects.add(field.personId()));
            transaction
                    .parties()
                    .findJoined(file.number())
                    .values()
                    .forEach(party ->
                            transaction.parties().findSubjectId(file, party).ifPresent(subjects::add));
            subjects.removeIf(context.keys()::isErased);
            return subjects;
        });
    }

    private LocalDate dayOf(Instant time) {
        return LocalDate.ofInstant(time, context.config().zone());
    }
}
