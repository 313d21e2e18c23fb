package org.chancery.engine.routing;

import java.util.List;
import org.chancery.engine.Actor;
import org.chancery.engine.OrganisationService;

/** Routes task commands to the task's shard, and organisation commands to the main shard. */
public record RoutingOrganisationService(DefaultShardRegistry shards) implements OrganisationService {

    private OrganisationService forTask(String taskId) {
        return shards.engineForId(taskId).backOffice().organisation();
    }

    private OrganisationService main() {
        return shards.main().backOffice().organisation();
    }

    @Override
    public void assign(Actor actor, String taskId, String toPersonId) {
        forTask(taskId).assign(actor, taskId, toPersonId);
    }

    @Override
    public void delegate(Actor actor, String taskId, String toPersonId) {
        forTask(taskId).delegate(actor, taskId, toPersonId);
    }

    @Override
    public List<String> eligibleAssignees(Actor actor, String taskId) {
        return forTask(taskId).eligibleAssignees(actor, taskId);
    }

    @Override
    public TaskPermissions taskPermissions(Actor actor, String taskId) {
        return forTask(taskId).taskPermissions(actor, taskId);
    }

    @Override
    public void enrol(List<Actor> people) {
        main().enrol(people);
    }

    @Override
    public OrgChart chart(Actor actor) {
        return main().chart(actor);
    }

    @Override
    public void saveDepartment(Actor administrator, Department department) {
        main().saveDepartment(administrator, department);
    }

    @Override
    public void savePosition(Actor administrator, Position position) {
        main().savePosition(administrator, position);
    }

    @Override
    public void removeDepartment(Actor administrator, String code) {
        main().removeDepartment(administrator, code);
    }

    @Override
    public void removePosition(Actor administrator, String code) {
        main().removePosition(administrator, code);
    }

    @Override
    public void assignPosition(Actor administrator, String personId, String position, boolean onDuty) {
        main().assignPosition(administrator, personId, position, onDuty);
    }

    @Override
    public void createSubstitution(Actor actor, SubstitutionTerms cover) {
        main().createSubstitution(actor, cover);
    }

    @Override
    public void endSubstitution(Actor actor, String id) {
        main().endSubstitution(actor, id);
    }

    @Override
    public List<Substitution> substitutions(Actor actor) {
        return main().substitutions(actor);
    }

    @Override
    public List<String> substitutableUsers(Actor actor) {
        return main().substitutableUsers(actor);
    }
}
