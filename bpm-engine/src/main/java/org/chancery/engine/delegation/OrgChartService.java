package org.chancery.engine.delegation;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.OrganisationService.Department;
import org.chancery.engine.OrganisationService.Member;
import org.chancery.engine.OrganisationService.OrgChart;
import org.chancery.engine.OrganisationService.Position;
import org.chancery.engine.gate.BusinessTransition;
import org.chancery.engine.identity.TaskAssignment;
import org.chancery.engine.organisation.OrgChartRepository;
import org.chancery.engine.organisation.StaffRepository;

/** Manages departments, positions and their holders. Records disclose codes; names and people stay in the rows. */
record OrgChartService(OrganisationTransactions transactions) {

    OrgChart chart(Actor actor) {
        boolean all = actor.hasAnyRole(Role.ADMINISTRATOR, Role.AUDITOR);
        if (!all && TaskAssignment.departments(actor).isEmpty()) {
            throw new NotPermitted("person.not-staff", Map.of());
        }
        return transactions.read(main -> {
            OrgChartRepository chart = new OrgChartRepository(main);
            StaffRepository staff = new StaffRepository(main);
            return all
                    ? new OrgChart(chart.departments(), chart.positions(), staff.findAll())
                    : chartOf(actor.organisation(), chart, staff);
        });
    }

    private static OrgChart chartOf(String organisation, OrgChartRepository chart, StaffRepository staff) {
        List<Department> departments = chart.departments().stream()
                .filter(department -> department.organisation().equals(organisation))
                .toList();
        Set<String> codes = departments.stream().map(Department::code).collect(Collectors.toSet());
        List<Position> positions = chart.positions().stream()
                .filter(position -> codes.contains(position.department()))
                .toList();
        return new OrgChart(departments, positions, staff.findByOrganisation(organisation));
    }

    void saveDepartment(Actor administrator, Department department) {
        executeAsAdministrator(administrator, connection -> {
            OrgChartRepository chart = new OrgChartRepository(connection);
            new OrgChartValidator(chart).validate(department);
            chart.put(department);
            return transactions
                    .newTransition("department-saved")
                    .with("department", department.code())
                    .with("organisation", department.organisation())
                    .with("jurisdictions", sorted(department.jurisdictions()));
        });
    }

    void savePosition(Actor administrator, Position position) {
        executeAsAdministrator(administrator, connection -> {
            OrgChartRepository chart = new OrgChartRepository(connection);
            new OrgChartValidator(chart).validate(position);
            chart.put(position);
            return transactions
                    .newTransition("position-saved")
                    .with("position", position.code())
                    .with("department", position.department())
                    .with("groups", sorted(position.groups()))
                    .with("jurisdictions", sorted(position.jurisdictions()));
        });
    }

    void removeDepartment(Actor administrator, String code) {
        executeAsAdministrator(administrator, connection -> {
            OrgChartRepository chart = new OrgChartRepository(connection);
            if (chart.positions().stream()
                    .anyMatch(position -> position.department().equals(code))) {
                throw new NotPermitted("person.department-in-use", Map.of());
            }
            if (!chart.removeDepartment(code)) {
                throw new NotFound("department", code);
            }
            return transactions.newTransition("department-removed").with("department", code);
        });
    }

    /** Removes a vacant position. Removing an occupied one would lift its holders' restrictions. */
    void removePosition(Actor administrator, String code) {
        executeAsAdministrator(administrator, connection -> {
            if (new StaffRepository(connection)
                    .findAll().stream().map(Member::position).anyMatch(code::equals)) {
                throw new NotPermitted("person.position-in-use", Map.of());
            }
            if (!new OrgChartRepository(connection).removePosition(code)) {
                throw new NotFound("position", code);
            }
            return transactions.newTransition("position-removed").with("position", code);
        });
    }

    void assignPosition(Actor administrator, String personId, String position, boolean onDuty) {
        executeAsAdministrator(administrator, connection -> {
            StaffRepository staff = new StaffRepository(connection);
            Member member = staff.find(personId).orElseThrow(() -> new NotFound("person", personId));
            List<Position> available = chartOf(
                            member.account().organisation(), new OrgChartRepository(connection), staff)
                    .positions();
            if (!position.isEmpty() && available.stream().map(Position::code).noneMatch(position::equals)) {
                throw new NotFound("position", position);
            }
            staff.assignPosition(personId, position, onDuty);
            return transactions
                    .newTransition("placed")
                    .withCommitment("person", personId)
                    .withCommitment("position", position)
                    .withCommitment("onDuty", String.valueOf(onDuty));
        });
    }

    private void executeAsAdministrator(Actor actor, Function<Connection, BusinessTransition> command) {
        actor.requireRole("person.chart-administrators", Role.ADMINISTRATOR);
        transactions.record(actor, command);
    }

    private static List<String> sorted(Set<String> codes) {
        return codes.stream().sorted().toList();
    }
}
