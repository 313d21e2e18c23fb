package org.chancery.engine.duty;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Duties.Chart;
import org.chancery.engine.Duties.Department;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.Duties.Position;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Duty;
import org.chancery.engine.organisation.ChartTables;
import org.chancery.engine.organisation.StaffTable;

/** Manages departments, positions and their holders. Records disclose codes; names and people stay in the rows. */
record ChartDesk(OrganisationActs acts) {

    Chart chart(Actor actor) {
        boolean all = actor.is(Role.ADMINISTRATOR) || actor.is(Role.AUDITOR);
        if (!all && Duty.departments(actor).isEmpty()) {
            throw new NotPermitted("person.not-staff", Map.of());
        }
        return acts.read(main -> {
            ChartTables chart = new ChartTables(main);
            StaffTable staff = new StaffTable(main);
            return all
                    ? new Chart(chart.departments(), chart.positions(), staff.all())
                    : of(actor.organisation(), chart, staff);
        });
    }

    private static Chart of(String organisation, ChartTables chart, StaffTable staff) {
        List<Department> departments = chart.departments().stream()
                .filter(department -> department.organisation().equals(organisation))
                .toList();
        Set<String> codes = departments.stream().map(Department::code).collect(Collectors.toSet());
        List<Position> positions = chart.positions().stream()
                .filter(position -> codes.contains(position.department()))
                .toList();
        return new Chart(departments, positions, staff.ofOrganisation(organisation));
    }

    void saveDepartment(Actor administrator, Department department) {
        record(administrator, connection -> {
            ChartTables chart = new ChartTables(connection);
            new ChartCheck(chart).of(department);
            chart.put(department);
            return acts.told("department-saved")
                    .with("department", department.code())
                    .with("organisation", department.organisation())
                    .with("jurisdictions", sorted(department.jurisdictions()));
        });
    }

    void savePosition(Actor administrator, Position position) {
        record(administrator, connection -> {
            ChartTables chart = new ChartTables(connection);
            new ChartCheck(chart).of(position);
            chart.put(position);
            return acts.told("position-saved")
                    .with("position", position.code())
                    .with("department", position.department())
                    .with("groups", sorted(position.groups()))
                    .with("jurisdictions", sorted(position.jurisdictions()));
        });
    }

    void removeDepartment(Actor administrator, String code) {
        record(administrator, connection -> {
            ChartTables chart = new ChartTables(connection);
            if (chart.positions().stream().anyMatch(one -> one.department().equals(code))) {
                throw new NotPermitted("person.department-in-use", Map.of());
            }
            if (!chart.removeDepartment(code)) {
                throw new NotFound("department", code);
            }
            return acts.told("department-removed").with("department", code);
        });
    }

    /** Removes a vacant position. Removing an occupied one would lift its holders' restrictions. */
    void removePosition(Actor administrator, String code) {
        record(administrator, connection -> {
            if (new StaffTable(connection).all().stream().map(Member::position).anyMatch(code::equals)) {
                throw new NotPermitted("person.position-in-use", Map.of());
            }
            if (!new ChartTables(connection).removePosition(code)) {
                throw new NotFound("position", code);
            }
            return acts.told("position-removed").with("position", code);
        });
    }

    void place(Actor administrator, String personId, String position, boolean onDuty) {
        record(administrator, connection -> {
            StaffTable staff = new StaffTable(connection);
            Member member = staff.find(personId).orElseThrow(() -> new NotFound("person", personId));
            List<Position> open = of(member.account().organisation(), new ChartTables(connection), staff)
                    .positions();
            if (!position.isEmpty() && open.stream().map(Position::code).noneMatch(position::equals)) {
                throw new NotFound("position", position);
            }
            staff.place(personId, position, onDuty);
            return acts.told("placed")
                    .committing("person", personId)
                    .committing("position", position)
                    .committing("onDuty", String.valueOf(onDuty));
        });
    }

    private void record(Actor actor, Function<Connection, Transition> act) {
        if (!actor.is(Role.ADMINISTRATOR)) {
            throw new NotPermitted("person.chart-administrators", Map.of());
        }
        acts.record(actor, act);
    }

    private static List<String> sorted(Set<String> codes) {
        return codes.stream().sorted().toList();
    }
}
