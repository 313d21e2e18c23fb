package org.chancery.engine.delegation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.InvalidInput.Problem;
import org.chancery.engine.api.account.OrganisationService.Department;
import org.chancery.engine.api.account.OrganisationService.Position;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.organisation.OrgChartRepository;

/** Validates a department or position and reports all problems at once. */
final class OrgChartValidator {

    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_CODES = 30;

    private final OrgChartRepository chart;
    private final List<Problem> problems = new ArrayList<>();

    OrgChartValidator(OrgChartRepository chart) {
        this.chart = chart;
    }

    void validate(Department department) {
        validateCommonFields(department.code(), department.name(), department.jurisdictions());
        require(
                department.organisation().matches(StaffEnrolmentService.GROUP_PATTERN),
                "organisation",
                "field.chart-code");
        List<Position> positions = chart.positions().stream()
                .filter(position -> position.department().equals(department.code()))
                .toList();
        require(
                positions.stream().allMatch(candidate -> hasGroupsOf(candidate, department)),
                "organisation",
                "field.chart-groups");
        require(
                positions.stream().allMatch(candidate -> isWithin(candidate, department)),
                "jurisdictions",
                "field.chart-within");
        throwIfInvalid();
    }

    void validate(Position position) {
        validateCommonFields(position.code(), position.name(), position.jurisdictions());
        Optional<Department> department = chart.departments().stream()
                .filter(candidate -> candidate.code().equals(position.department()))
                .findFirst();
        require(department.isPresent(), "department", "field.chart-department");
        department.ifPresent(found -> {
            Set<String> groups = position.groups();
            boolean codes = !groups.isEmpty() && areValidCodes(groups, StaffEnrolmentService.GROUP_PATTERN);
            require(codes && hasGroupsOf(position, found), "groups", "field.chart-groups");
            require(isWithin(position, found), "jurisdictions", "field.chart-within");
        });
        throwIfInvalid();
    }

    private void validateCommonFields(String code, String name, Set<String> jurisdictions) {
        require(code.matches(StaffEnrolmentService.GROUP_PATTERN), "code", "field.chart-code");
        boolean plain = name.chars().noneMatch(Character::isISOControl);
        require(plain && !name.isBlank() && name.length() <= MAX_NAME_LENGTH, "name", "field.chart-name");
        require(
                areValidCodes(jurisdictions, ShardRegistry.JURISDICTION_PATTERN),
                "jurisdictions",
                "field.chart-jurisdictions");
    }

    private static boolean areValidCodes(Set<String> codes, String pattern) {
        return codes.size() <= MAX_CODES && codes.stream().allMatch(code -> code.matches(pattern));
    }

    private static boolean hasGroupsOf(Position position, Department department) {
        return position.groups().stream().allMatch(group -> (group + "-").startsWith(department.organisation() + "-"));
    }

    private static boolean isWithin(Position position, Department department) {
        return position.jurisdictions().isEmpty() || isSubset(position.jurisdictions(), department.jurisdictions());
    }

    /** Returns whether one set of jurisdictions is covered by another. An empty set means all. */
    static boolean isSubset(Set<String> inner, Set<String> outer) {
        return outer.isEmpty()
                || !inner.isEmpty()
                        && inner.stream().allMatch(code -> outer.stream().anyMatch(code::startsWith));
    }

    private void require(boolean valid, String field, String code) {
        if (!valid) {
            problems.add(new Problem(field, code, Map.of()));
        }
    }

    private void throwIfInvalid() {
        if (!problems.isEmpty()) {
            throw new InvalidInput(problems);
        }
    }
}
