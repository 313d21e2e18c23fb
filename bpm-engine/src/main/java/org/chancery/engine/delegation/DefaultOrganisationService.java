package org.chancery.engine.delegation;

import java.time.Clock;
import java.util.List;
import org.chancery.engine.Actor;
import org.chancery.engine.OrganisationService;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.task.DefaultUserTaskService;

/** Implements the organisation service. */
public final class DefaultOrganisationService implements OrganisationService {

    private final TaskHandoverService handovers;
    private final OrgChartService charts;
    private final StaffEnrolmentService enrolment;
    private final SubstitutionService substitutions;

    public DefaultOrganisationService(
            TransactionRunner transactions,
            ShardContext shard,
            DefaultUserTaskService tasks,
            DefaultModelService models,
            Clock clock) {
        OrganisationTransactions organisationTransactions = new OrganisationTransactions(transactions, shard, clock);
        this.handovers = new TaskHandoverService(tasks);
        this.charts = new OrgChartService(organisationTransactions);
        this.enrolment = new StaffEnrolmentService(organisationTransactions);
        this.substitutions = new SubstitutionService(organisationTransactions, models, clock);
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
    public List<String> eligibleAssignees(Actor actor, String taskId) {
        return handovers.eligibleAssignees(actor, taskId);
    }

    @Override
    public TaskPermissions taskPermissions(Actor actor, String taskId) {
        return handovers.taskPermissions(actor, taskId);
    }

    @Override
    public void enrol(List<Actor> people) {
        enrolment.enrol(people);
    }

    @Override
    public OrgChart chart(Actor actor) {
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
    public void assignPosition(Actor administrator, String personId, String position, boolean onDuty) {
        charts.assignPosition(administrator, personId, position, onDuty);
    }

    @Override
    public void createSubstitution(Actor actor, SubstitutionTerms terms) {
        substitutions.create(actor, terms);
    }

    @Override
    public void endSubstitution(Actor actor, String id) {
        substitutions.endSubstitution(actor, id);
    }

    @Override
    public List<Substitution> substitutions(Actor actor) {
        return substitutions.substitutions(actor);
    }

    @Override
    public List<String> substitutableUsers(Actor actor) {
        return substitutions.substitutableUsers(actor);
    }
}
