package org.chancery.engine.duty;

import java.time.Clock;
import java.util.List;
import org.chancery.engine.Actor;
import org.chancery.engine.Duties;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.task.TaskDesk;

/** Implements the organisation service. */
public final class DutyDesk implements Duties {

    private final Handovers handovers;
    private final ChartDesk charts;
    private final Enrolment enrolment;
    private final SubstitutionDesk absences;

    public DutyDesk(Transactions transactions, OwnShard shard, TaskDesk tasks, DeployedModels models, Clock clock) {
        OrganisationActs acts = new OrganisationActs(transactions, shard, clock);
        this.handovers = new Handovers(tasks);
        this.charts = new ChartDesk(acts);
        this.enrolment = new Enrolment(acts);
        this.absences = new SubstitutionDesk(acts, models, clock);
    }

    @Override
    public void assign(Actor actor, String taskId, String toPersonId) {
        handovers.assign(actor, taskId, toPersonId);
    }

    @Override
    public void delegate(Actor actor, String taskId, String toPersonId) {
        handovers.delegate(actor, taskId, toPersonId);
    }

    @Override
    public List<String> colleagues(Actor actor, String taskId) {
        return handovers.colleagues(actor, taskId);
    }

    @Override
    public Handling handling(Actor actor, String taskId) {
        return handovers.handling(actor, taskId);
    }

    @Override
    public void enrol(List<Actor> people) {
        enrolment.enrol(people);
    }

    @Override
    public Chart chart(Actor actor) {
        return charts.chart(actor);
    }

    @Override
    public void saveDepartment(Actor administrator, Department department) {
        charts.saveDepartment(administrator, department);
    }

    @Override
    public void savePosition(Actor administrator, Position position) {
        charts.savePosition(administrator, position);
    }

    @Override
    public void removeDepartment(Actor administrator, String code) {
        charts.removeDepartment(administrator, code);
    }

    @Override
    public void removePosition(Actor administrator, String code) {
        charts.removePosition(administrator, code);
    }

    @Override
    public void place(Actor administrator, String personId, String position, boolean onDuty) {
        charts.place(administrator, personId, position, onDuty);
    }

    @Override
    public void substitute(Actor actor, Cover cover) {
        absences.substitute(actor, cover);
    }

    @Override
    public void endSubstitution(Actor actor, String id) {
        absences.endSubstitution(actor, id);
    }

    @Override
    public List<Substitution> substitutions(Actor actor) {
        return absences.substitutions(actor);
    }

    @Override
    public List<String> coverable(Actor actor) {
        return absences.coverable(actor);
    }
}
