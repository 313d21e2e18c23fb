package org.chancery.engine.authorization;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.persistence.AppealRepository;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.model.Outsider;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.task.ActorAuthority;
import org.chancery.engine.task.UserTaskPermissions;
import org.operaton.bpm.engine.TaskService;
import org.operaton.bpm.engine.task.Task;

/**
 * Decides what a user may see of a case. The applicant sees everything but internal findings. Auditors, administrators,
 * data officers and process operators see all cases without personal fields; city operators see the city's cases.
 *
 * <p>A party sees the public input, the results and their own personal fields, which are hidden from the applicant.
 * Other people's personal fields reach either of them only in the form of their task.
 *
 * <p>A department sees the cases in which it has or had a task: the applicant's input, its own forms, and other
 * departments' results but not their notes. It sees personal fields only if the form of one of its open tasks shows
 * them.
 *
 * <p>A model can hide more: {@code internalFacts} from the applicant, and {@code restrictedFacts} from departments
 * without an open task that shows them.
 *
 * <p>While an appeal has an open task, those who may do it see the original case as its applicant does. Those with an
 * open task in the case that follows an appeal see the appeal's decision and its reasons.
 */
public final class CaseAccessPolicy {

    private final TaskService tasks;
    private final DeploymentResourceCache files;

    public CaseAccessPolicy(TaskService tasks, DeploymentResourceCache files) {
        this.tasks = tasks;
        this.files = files;
    }

    /**
     * The fields of a case that a user can see.
     *
     * @param allPersonal whether all personal fields are readable
     * @param personalFields otherwise, the readable personal fields
     * @param knownFields the other visible fields; empty if unrestricted
     * @param hiddenFields fields that are invisible whatever the other components say
     * @param hiddenDecisions the ids of the steps whose inputs and matched rules could reveal a hidden field
     * @param outsider what the user is to the model; empty for those who oversee all cases
     */
    public record Visibility(
            boolean allPersonal,
            Set<String> personalFields,
            Optional<Set<String>> knownFields,
            Set<String> hiddenFields,
            Set<String> hiddenDecisions,
            Optional<Outsider> outsider) {

        public Visibility(boolean allPersonal, Set<String> personalFields, Optional<Set<String>> knownFields) {
            this(allPersonal, personalFields, knownFields, Set.of(), Set.of(), Optional.empty());
        }

        /** @param name a personal field, or an entry in a list of persons */
        public boolean canReadPersonal(String name) {
            String key = PersonalFieldRepository.fieldKey(name);
            return !hiddenFields.contains(key) && (allPersonal || personalFields.contains(key));
        }

        public boolean canSee(FormField field) {
            return canSee(field.key());
        }

        /** Returns whether the user may see the non-public value with this name. */
        public boolean canSee(String name) {
            String key = PersonalFieldRepository.fieldKey(name);
            return !hiddenFields.contains(key)
                    && knownFields.map(keys -> keys.contains(key)).orElse(true);
        }

        /**
         * Returns whether the user may see a value from a record's private part.
         *
         * @param path a variable name, {@code facts.NAME}, {@code inputs.NAME}, {@code outputs.NAME} or {@code rules}
         */
        public boolean canSeeWithheld(String element, String path) {
            return !hides(element, path)
                    && (path.equals("rules") ? knownFields.isEmpty() : canSee(path.substring(path.indexOf('.') + 1)));
        }

        /** Returns whether the user may not see a step's value even if checking witnesses see it in clear. */
        public boolean hides(String element, String path) {
            return path.equals("rules") || path.startsWith("inputs.")
                    ? hiddenDecisions.contains(element)
                    : hiddenFields.contains(path.substring(path.indexOf('.') + 1));
        }
    }

    /** @return empty if the actor may not see the case */
    public Optional<Visibility> visibility(Actor actor, CaseEntity file, CaseRepository cases) {
        return findThroughAppeal(actor, file, cases)
                .or(() -> directVisibility(actor, file, cases)
                        .map(visibility -> visibility.allPersonal()
                                        || visibility.knownFields().isEmpty() && !isInvolved(actor, file, cases)
                                        || partyOf(actor, file, cases).isPresent()
                                ? visibility
                                : forColleague(file, shownByOpenTasks(actor, file), visibility.knownFields())));
    }

    private Optional<Visibility> findThroughAppeal(Actor actor, CaseEntity file, CaseRepository source) {
        if (actor.personId().equals(file.applicant())) {
            return Optional.empty();
        }
        // A search reads the projection, which has no appeals.
        CaseRepository cases =
                new CaseRepository(CaseArchive.of(source.connection()).database());
        if (isReviewer(actor, file, cases)) {
            Set<String> personal = files.forms(file.definitionId())
                    .flatMap(form -> form.fields().stream())
                    .map(FormField::key)
                    .collect(Collectors.toSet());
            return Optional.of(forApplicant(file, false, personal, Optional.empty(), hiddenFromApplicant(file, cases)));
        }
        if (file.status() != CaseService.Status.GRANTED) {
            return Optional.empty();
        }
        return new AppealRepository(cases.connection())
                .find(file.number())
                .flatMap(AppealRepository.Link::newCase)
                .filter(newCase -> hasOpenTask(actor, newCase, cases))
                .map(newCase -> forColleague(
                        file,
                        Set.copyOf(files.process(file.definitionId()).reasonFields()),
                        Optional.of(visibleFields(Set.of(), file))));
    }

    /** Returns whether the actor may do an open task in an appeal against this case. */
    public boolean isReviewer(Actor actor, CaseEntity file, CaseRepository cases) {
        return file.status() == CaseService.Status.REFUSED
                && new AppealRepository(cases.connection())
                        .findAgainst(file.number()).stream().anyMatch(link -> hasOpenTask(actor, link.appeal(), cases));
    }

    private boolean hasOpenTask(Actor actor, String number, CaseRepository cases) {
        return cases.findSummary(number)
                .filter(file -> file.endedAt().isEmpty() && isInvolved(actor, file, cases))
                .filter(file -> !EngineTransaction.of(cases.connection()).isOwnCase(file, actor.personId()))
                .filter(file -> !shownByOpenTasks(actor, file).isEmpty())
                .isPresent();
    }

    /** Returns the visibility without the personal fields granted by open tasks, which are slow to determine. */
    public Optional<Visibility> baseVisibility(Actor actor, CaseEntity file, CaseRepository cases) {
        return findThroughAppeal(actor, file, cases).or(() -> directVisibility(actor, file, cases));
    }

    private Optional<Visibility> directVisibility(Actor actor, CaseEntity file, CaseRepository cases) {
        Optional<String> party = partyOf(actor, file, cases);
        if (party.isPresent()) {
            Set<String> personal = personalFieldsOf(party.get()::equals, file);
            Set<String> known = visibleFields(Set.of(), file);
            known.addAll(personal);
            return Optional.of(forApplicant(file, false, personal, Optional.of(known), internalFindings(file)));
        }
        if (actor.personId().equals(file.applicant())) {
            return Optional.of(forApplicant(file, true, Set.of(), Optional.empty(), hiddenFromApplicant(file, cases)));
        }
        if (canSeeAllCases(actor) || actor.hasRole(Role.CITY_OPERATOR) && file.isOpenedByTwin()) {
            return Optional.of(new Visibility(false, Set.of(), Optional.empty()));
        }
        Set<String> groups = groups(actor, file, cases);
        return cases.hasTaskForGroups(file.rootId(), groups)
                        && cases.findAccessVeto(file, actor).isEmpty()
                ? Optional.of(forColleague(file, Set.of(), Optional.of(visibleFields(groups, file))))
                : Optional.empty();
    }

    private Visibility forApplicant(
            CaseEntity file,
            boolean allPersonal,
            Set<String> personal,
            Optional<Set<String>> known,
            Set<String> hidden) {
        Set<String> decisions =
                findDecisionsOn(files.process(file.definitionId()).internalFacts(), file);
        return new Visibility(allPersonal, personal, known, hidden, decisions, Optional.of(Outsider.APPLICANT));
    }

    /** @param shown the fields of the forms that the user may open now */
    private Visibility forColleague(CaseEntity file, Set<String> shown, Optional<Set<String>> known) {
        Set<String> hidden = new HashSet<>(files.process(file.definitionId()).restrictedFacts());
        hidden.removeAll(shown);
        return new Visibility(
                false, shown, known, hidden, findDecisionsOn(hidden, file), Optional.of(Outsider.COLLEAGUES));
    }

    /** A record names a table's inputs by their labels, so they cannot be hidden one by one. */
    private Set<String> findDecisionsOn(Set<String> facts, CaseEntity file) {
        return facts.isEmpty()
                ? Set.of()
                : files.process(file.definitionId()).steps().values().stream()
                        .filter(step -> step.tag().equals("businessRuleTask"))
                        .map(ModelStep::id)
                        .filter(step -> !Collections.disjoint(facts, files.stepTerms(file.definitionId(), step)))
                        .collect(Collectors.toSet());
    }

    private static Optional<String> partyOf(Actor actor, CaseEntity file, CaseRepository cases) {
        return new PartyRepository(cases.connection()).findName(file.number(), actor.personId());
    }

    /** Returns the personal fields that the matching parties enter, or that are about them. */
    private Set<String> personalFieldsOf(Predicate<String> party, CaseEntity file) {
        ProcessMetadata process = files.process(file.definitionId());
        return files.forms(file.definitionId())
                .flatMap(form -> form.fields().stream()
                        .filter(field -> field.personal() && party.test(field.subject())
                                || field.takesPersonal()
                                        && party.test(process.formParties().get(form.id()))))
                .map(FormField::key)
                .collect(Collectors.toSet());
    }

    /** Returns the internal findings, and the parties' personal fields that the applicant does not enter. */
    private Set<String> hiddenFromApplicant(CaseEntity file, CaseRepository cases) {
        ProcessMetadata process = files.process(file.definitionId());
        Set<String> hidden = personalFieldsOf(process.taskParties()::containsValue, file);
        // After a migration, the current forms may no longer say whose a stored field is.
        hidden.addAll(new PartyRepository(cases.connection()).findFieldNames(file));
        Stream<String> taskForms = process.taskForms().keySet().stream()
                .filter(task -> process.taskGroups().get(task).isEmpty()
                        && !process.taskParties().containsKey(task))
                .map(process.taskForms()::get);
        Stream.concat(process.startForm().stream(), taskForms)
                .flatMap(form -> fields(file, form).stream())
                .filter(FormField::takesPersonal)
                .forEach(field -> hidden.remove(field.key()));
        hidden.addAll(internalFindings(file));
        return hidden;
    }

    /** Returns what any department would see: the applicant's public fields and the results. */
    public Visibility outsiderVisibility(CaseEntity file) {
        return forColleague(file, Set.of(), Optional.of(visibleFields(Set.of(), file)));
    }

    /** Returns whether one of the actor's groups, including as a substitute, has or had a task in the case. */
    public static boolean isInvolved(Actor actor, CaseEntity file, CaseRepository cases) {
        return cases.hasTaskForGroups(file.rootId(), groups(actor, file, cases))
                && cases.findAccessVeto(file, actor).isEmpty();
    }

    /** Returns the groups in which the actor works on such a case, in person or as a substitute. */
    private static Set<String> groups(Actor actor, CaseEntity file, CaseRepository cases) {
        return ActorAuthority.of(actor).workScopes().stream()
                .filter(workScope -> cases.isCovered(file, workScope))
                .flatMap(workScope -> workScope.groups().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the fields of the applicant's and these departments' forms, plus all result fields. */
    private Set<String> visibleFields(Set<String> departments, CaseEntity file) {
        ProcessMetadata process = files.process(file.definitionId());
        Set<String> visible = new HashSet<>(process.templateResults());
        process.startForm().ifPresent(form -> fields(file, form).forEach(field -> visible.add(field.key())));
        process.taskForms().forEach((task, form) -> {
            Set<String> groups = process.taskGroups().getOrDefault(task, Set.of());
            boolean own = !Collections.disjoint(groups, departments);
            // An applicant's form may also show the office's findings, which are not the applicant's input.
            boolean entered = groups.isEmpty();
            fields(file, form).stream()
                    .filter(field -> own || field.result() || (entered && !field.readOnly()))
                    .forEach(field -> visible.add(field.key()));
        });
        return visible;
    }

    /**
     * Returns the model's {@code internalFacts}, and the personal fields that nobody enters and that are not results.
     * These hold what the office found out about a person, and an applicant or a party can name any person.
     */
    private Set<String> internalFindings(CaseEntity file) {
        Set<String> entered = files.editableFields(file.definitionId());
        ProcessMetadata process = files.process(file.definitionId());
        Stream<String> personal = process.taskForms().values().stream()
                .flatMap(form -> fields(file, form).stream())
                .filter(field -> field.personal() && !field.result() && !entered.contains(field.key()))
                .map(FormField::key);
        return Stream.concat(personal, process.internalFacts().stream()).collect(Collectors.toSet());
    }

    private List<FormField> fields(CaseEntity file, String form) {
        return files.form(file.definitionId(), form).fields();
    }

    public static boolean canSeeAllCases(Actor actor) {
        return actor.hasAnyRole(Role.AUDITOR, Role.ADMINISTRATOR, Role.DATA_OFFICER, Role.PROCESS_OPERATOR);
    }

    private Set<String> shownByOpenTasks(Actor actor, CaseEntity file) {
        Set<String> shown = new HashSet<>();
        for (Task task : tasks.createTaskQuery()
                .processInstanceBusinessKey(file.number())
                .list()) {
            TaskAssignment assignment =
                    TaskAssignment.of(tasks.getIdentityLinksForTask(task.getId()), task.getAssignee());
            String form =
                    files.process(task.getProcessDefinitionId()).taskForms().get(task.getTaskDefinitionKey());
            Set<String> restricted = files.process(file.definitionId()).restrictedFacts();
            if (form != null
                    && !ActorAuthority.of(actor)
                            .workScopesFor(assignment, Optional.of(file))
                            .isEmpty()) {
                boolean showsRestricted = !restricted.isEmpty()
                        && UserTaskPermissions.of(task.getId(), actor)
                                .filter(UserTaskPermissions::isAvailable)
                                .isPresent();
                files.form(task.getProcessDefinitionId(), form).fields().stream()
                        .map(FormField::key)
                        .filter(key -> showsRestricted || !restricted.contains(key))
                        .forEach(shown::add);
            }
        }
        return shown;
    }
}
