package org.chancery.engine.rights;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.form.FormField;
import org.chancery.engine.identity.Duty;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.model.ProcessFile;
import org.chancery.engine.task.Standing;
import org.operaton.bpm.engine.TaskService;
import org.operaton.bpm.engine.task.Task;

/**
 * Decides what a user may see of a case. The applicant sees everything. Auditors, administrators, data officers and
 * process operators see all cases without personal fields; city operators see the city's cases.
 *
 * <p>A department sees the cases in which it has or had a task: the applicant's input, its own forms, and other
 * departments' results but not their notes. It sees personal fields only if the form of one of its open tasks shows
 * them.
 */
public final class CaseRights {

    private final TaskService tasks;
    private final DeployedFiles files;

    public CaseRights(TaskService tasks, DeployedFiles files) {
        this.tasks = tasks;
        this.files = files;
    }

    /**
     * The fields of a case that a user can see.
     *
     * @param whole whether all personal fields are readable
     * @param personal otherwise, the readable personal fields
     * @param open the other visible fields; empty if unrestricted
     */
    public record Sight(boolean whole, Set<String> personal, Optional<Set<String>> open) {

        /** @param name a personal field, or an entry in a list of persons */
        public boolean shows(String name) {
            return whole || personal.contains(FieldTable.field(name));
        }

        public boolean knows(FormField field) {
            return knows(field.key());
        }

        /** Returns whether the user may see the non-public value with this name. */
        public boolean knows(String name) {
            return open.map(keys -> keys.contains(FieldTable.field(name))).orElse(true);
        }

        /**
         * Returns whether the user may see a value from a record's private part.
         *
         * @param path a variable name, {@code facts.NAME}, {@code inputs.NAME}, {@code outputs.NAME} or {@code rules}
         */
        public boolean tells(String path) {
            return open.isEmpty() || !path.equals("rules") && knows(path.substring(path.indexOf('.') + 1));
        }
    }

    /** @return empty if the actor may not see the case */
    public Optional<Sight> sight(Actor actor, CaseFile file, CaseTable cases) {
        return publicSight(actor, file, cases)
                .map(sight -> sight.whole() || sight.open().isEmpty() && !worked(actor, file, cases)
                        ? sight
                        : new Sight(false, shownByOpenTasks(actor, file), sight.open()));
    }

    /** Returns the visibility without the personal fields granted by open tasks, which are slow to determine. */
    public Optional<Sight> publicSight(Actor actor, CaseFile file, CaseTable cases) {
        boolean own = actor.personId().equals(file.applicant());
        if (own || seesAll(actor) || actor.is(Role.CITY_OPERATOR) && file.isExOfficio()) {
            return Optional.of(new Sight(own, Set.of(), Optional.empty()));
        }
        Set<String> groups = groups(actor, file, cases);
        return cases.worked(file.rootId(), groups) && !cases.recuses(file, actor)
                ? Optional.of(new Sight(false, Set.of(), Optional.of(concern(groups, file))))
                : Optional.empty();
    }

    /** Returns what any department would see: the applicant's public fields and the results. */
    public Sight fromOutside(CaseFile file) {
        return new Sight(false, Set.of(), Optional.of(concern(Set.of(), file)));
    }

    /** Returns whether one of the actor's groups, including as a substitute, has or had a task in the case. */
    public static boolean worked(Actor actor, CaseFile file, CaseTable cases) {
        return cases.worked(file.rootId(), groups(actor, file, cases)) && !cases.recuses(file, actor);
    }

    /** Returns the groups in which the actor works on such a case, in person or as a substitute. */
    private static Set<String> groups(Actor actor, CaseFile file, CaseTable cases) {
        return Standing.of(actor).seats().stream()
                .filter(seat -> seat.covers(file, cases))
                .flatMap(seat -> seat.groups().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the fields of the applicant's and these departments' forms, plus all result fields. */
    private Set<String> concern(Set<String> departments, CaseFile file) {
        ProcessFile process = files.process(file.definitionId());
        Set<String> concern = new HashSet<>();
        process.startForm().ifPresent(form -> fields(file, form).forEach(field -> concern.add(field.key())));
        process.taskForms().forEach((task, form) -> {
            Set<String> groups = process.taskGroups().getOrDefault(task, Set.of());
            boolean own = !Collections.disjoint(groups, departments);
            // An applicant's form may also show the office's findings, which are not the applicant's input.
            boolean entered = groups.isEmpty();
            fields(file, form).stream()
                    .filter(field -> own || field.result() || (entered && !field.readOnly()))
                    .forEach(field -> concern.add(field.key()));
        });
        return concern;
    }

    private List<FormField> fields(CaseFile file, String form) {
        return files.form(file.definitionId(), form).fields();
    }

    public static boolean seesAll(Actor actor) {
        return actor.is(Role.AUDITOR)
                || actor.is(Role.ADMINISTRATOR)
                || actor.is(Role.DATA_OFFICER)
                || actor.is(Role.PROCESS_OPERATOR);
    }

    private Set<String> shownByOpenTasks(Actor actor, CaseFile file) {
        Set<String> shown = new HashSet<>();
        for (Task task : tasks.createTaskQuery()
                .processInstanceBusinessKey(file.number())
                .list()) {
            Duty duty = Duty.of(tasks.getIdentityLinksForTask(task.getId()), task.getAssignee());
            String form =
                    files.process(task.getProcessDefinitionId()).taskForms().get(task.getTaskDefinitionKey());
            if (form != null
                    && !Standing.of(actor).seatsFor(duty, Optional.of(file)).isEmpty()) {
                files.form(task.getProcessDefinitionId(), form).fields().stream()
                        .map(FormField::key)
                        .forEach(shown::add);
            }
        }
        return shown;
    }
}
