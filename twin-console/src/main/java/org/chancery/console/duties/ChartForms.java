package org.chancery.console.duties;

import com.vaadin.flow.component.html.H3;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.engine.Duties.Chart;
import org.chancery.engine.Duties.Department;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.Duties.Position;
import org.chancery.engine.EngineException.InvalidInput;

/**
 * Creates the forms with which administrators edit the organisation chart. A new department or position has an empty
 * code.
 *
 * @param chart the whole chart, as displayed
 * @param done receives a message that describes the saved change
 */
record ChartForms(DutyScreens with, Chart chart, Locale locale, Consumer<String> done) {

    private static final String OFF_DUTY = "off";

    EntryForm of(Department department) {
        boolean fresh = department.code().isEmpty();
        EntryForm form = form("department", fresh ? t("duties.department.add") : department.name());
        Field code = code(form, department.code());
        Field name = form.line("name", t("duties.name.hint"), department.name());
        Field codes = form.line("jurisdictions", t("duties.department.hint"), joined(department.jurisdictions()));
        form.submits(t("duties.save"), () -> {
            refuseTaken(fresh
                    && chart.departments().stream().anyMatch(one -> one.code().equals(code.value())));
            with.duties()
                    .saveDepartment(
                            SignedIn.actor(),
                            new Department(
                                    fresh ? code.value() : department.code(),
                                    department.organisation(),
                                    name.value(),
                                    EntryForm.codes(codes)));
            done.accept(t("duties.saved", name.value()));
        });
        if (!fresh) {
            form.offers(t("duties.remove"), () -> {
                with.duties().removeDepartment(SignedIn.actor(), department.code());
                done.accept(t("duties.removed", department.name()));
            });
        }
        return form;
    }

    /** @param departments the departments that the position may belong to */
    EntryForm of(Position position, List<Department> departments) {
        boolean fresh = position.code().isEmpty();
        Map<String, String> names = departments.stream().collect(Collectors.toMap(Department::code, Department::name));
        EntryForm form = form("position", fresh ? t("duties.position.add") : position.name());
        Field code = code(form, position.code());
        Field name = form.line("name", t("duties.name.hint"), position.name());
        Field department = form.choice(
                "department",
                t("duties.choose"),
                departments.stream().map(Department::code).toList(),
                names::get,
                position.department());
        Field groups = form.line("groups", t("duties.groups.hint"), joined(position.groups()));
        Field codes = form.line("jurisdictions", t("duties.position.hint"), joined(position.jurisdictions()));
        form.submits(t("duties.save"), () -> {
            refuseTaken(fresh
                    && chart.positions().stream().anyMatch(one -> one.code().equals(code.value())));
            with.duties()
                    .savePosition(
                            SignedIn.actor(),
                            new Position(
                                    fresh ? code.value() : position.code(),
                                    department.value(),
                                    name.value(),
                                    EntryForm.codes(groups),
                                    EntryForm.codes(codes)));
            done.accept(t("duties.saved", name.value()));
        });
        if (!fresh) {
            form.offers(t("duties.remove"), () -> {
                with.duties().removePosition(SignedIn.actor(), position.code());
                done.accept(t("duties.removed", position.name()));
            });
        }
        return form;
    }

    /** @param positions the positions in the member's organisation */
    EntryForm of(Member member, List<Position> positions) {
        String person = with.name(member.personId(), locale);
        Map<String, String> names = positions.stream().collect(Collectors.toMap(Position::code, Position::name));
        EntryForm form = form("member", person);
        Field position = form.choice(
                "position",
                t("duties.no-position"),
                positions.stream().map(Position::code).toList(),
                names::get,
                member.position());
        Field state = form.choice(
                "state",
                t("duties.on-duty"),
                List.of(OFF_DUTY),
                off -> t("duties.off-duty"),
                member.onDuty() ? "" : OFF_DUTY);
        form.submits(t("duties.save"), () -> {
            with.duties()
                    .place(
                            SignedIn.actor(),
                            member.personId(),
                            position.value(),
                            state.value().isEmpty());
            done.accept(t("duties.saved", person));
        });
        return form;
    }

    private EntryForm form(String id, String title) {
        EntryForm form = new EntryForm(with.refusals(), id);
        form.addComponentAsFirst(EntryForm.focused(new H3(title)));
        return form;
    }

    private Field code(EntryForm form, String code) {
        Field field = form.line("code", t("duties.code.hint"), code);
        field.control().setAttribute("readonly", !code.isEmpty());
        return field;
    }

    /** Without this check, the engine would update the existing entry with the same code. */
    private static void refuseTaken(boolean taken) {
        if (taken) {
            throw new InvalidInput(List.of(new InvalidInput.Problem("code", "duties.code.taken", Map.of())));
        }
    }

    static String joined(Set<String> codes) {
        return String.join(", ", new TreeSet<>(codes));
    }

    private String t(String key, Object... parameters) {
        return with.texts().getTranslation(key, locale, parameters);
    }
}
