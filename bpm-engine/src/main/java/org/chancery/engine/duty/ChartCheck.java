package org.chancery.engine.duty;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Duties.Department;
import org.chancery.engine.Duties.Position;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.InvalidInput.Problem;
import org.chancery.engine.Shards;
import org.chancery.engine.organisation.ChartTables;

/** Validates a department or position and reports all problems at once. */
final class ChartCheck {

    private static final int LONGEST_NAME = 100;
    private static final int MOST_CODES = 30;

    private final ChartTables chart;
    private final List<Problem> problems = new ArrayList<>();

    ChartCheck(ChartTables chart) {
        this.chart = chart;
    }

    void of(Department department) {
        named(department.code(), department.name(), department.jurisdictions());
        require(department.organisation().matches(Enrolment.GROUP), "organisation", "field.chart-code");
        List<Position> positions = chart.positions().stream()
                .filter(position -> position.department().equals(department.code()))
                .toList();
        require(positions.stream().allMatch(one -> isOf(one, department)), "organisation", "field.chart-groups");
        require(positions.stream().allMatch(one -> isWithin(one, department)), "jurisdictions", "field.chart-within");
        refuse();
    }

    void of(Position position) {
        named(position.code(), position.name(), position.jurisdictions());
        Optional<Department> department = chart.departments().stream()
                .filter(one -> one.code().equals(position.department()))
                .findFirst();
        require(department.isPresent(), "department", "field.chart-department");
        department.ifPresent(found -> {
            Set<String> groups = position.groups();
            boolean codes = !groups.isEmpty() && areCodes(groups, Enrolment.GROUP);
            require(codes && isOf(position, found), "groups", "field.chart-groups");
            require(isWithin(position, found), "jurisdictions", "field.chart-within");
        });
        refuse();
    }

    private void named(String code, String name, Set<String> jurisdictions) {
        require(code.matches(Enrolment.GROUP), "code", "field.chart-code");
        boolean plain = name.chars().noneMatch(Character::isISOControl);
        require(plain && !name.isBlank() && name.length() <= LONGEST_NAME, "name", "field.chart-name");
        require(areCodes(jurisdictions, Shards.JURISDICTION), "jurisdictions", "field.chart-jurisdictions");
    }

    private static boolean areCodes(Set<String> codes, String pattern) {
        return codes.size() <= MOST_CODES && codes.stream().allMatch(code -> code.matches(pattern));
    }

    private static boolean isOf(Position position, Department department) {
        return position.groups().stream().allMatch(group -> (group + "-").startsWith(department.organisation() + "-"));
    }

    private static boolean isWithin(Position position, Department department) {
        return position.jurisdictions().isEmpty() || within(position.jurisdictions(), department.jurisdictions());
    }

    /** Returns whether one set of jurisdictions is covered by another. An empty set means all. */
    static boolean within(Set<String> inner, Set<String> outer) {
        return outer.isEmpty()
                || !inner.isEmpty()
                        && inner.stream().allMatch(code -> outer.stream().anyMatch(code::startsWith));
    }

    private void require(boolean so, String field, String code) {
        if (!so) {
            problems.add(new Problem(field, code, Map.of()));
        }
    }

    private void refuse() {
        if (!problems.isEmpty()) {
            throw new InvalidInput(problems);
        }
    }
}
