package org.chancery.engine.routing;

import java.util.List;
import org.chancery.engine.Actor;
import org.chancery.engine.Duties;

/** Routes task commands to the task's shard, and organisation commands to the main shard. */
public record RoutedDuties(RunningShards shards) implements Duties {

    private Duties of(String taskId) {
        return shards.ofId(taskId).workplace().duties();
    }

    private Duties main() {
        return shards.main().workplace().duties();
    }

    @Override
    public void assign(Actor actor, String taskId, String toPersonId) {
        of(taskId).assign(actor, taskId, toPersonId);
    }

    @Override
    public void delegate(Actor actor, String taskId, String toPersonId) {
        of(taskId).delegate(actor, taskId, toPersonId);
    }

    @Override
    public List<String> colleagues(Actor actor, String taskId) {
        return of(taskId).colleagues(actor, taskId);
    }

    @Override
    public Handling handling(Actor actor, String taskId) {
        return of(taskId).handling(actor, taskId);
    }

    @Override
    public void enrol(List<Actor> people) {
        main().enrol(people);
    }

    @Override
    public Chart chart(Actor actor) {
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
    public void place(Actor administrator, String personId, String position, boolean onDuty) {
        main().place(administrator, personId, position, onDuty);
    }

    @Override
    public void substitute(Actor actor, Cover cover) {
        main().substitute(actor, cover);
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
    public List<String> coverable(Actor actor) {
        return main().coverable(actor);
    }
}
