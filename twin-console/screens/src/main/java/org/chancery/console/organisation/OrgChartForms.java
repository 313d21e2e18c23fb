package org.chancery.console.organisation;

import com.vaadin.flow.component.html.H3;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.LabelledField;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.account.OrganisationService.Department;
import org.chancery.engine.api.account.OrganisationService.Member;
import org.chancery.engine.api.account.OrganisationService.OrgChart;
import org.chancery.engine.api.account.OrganisationService.Position;

/**
 * Creates the forms with which administrators edit the organisation chart. A new department or position has an empty
 * code.
 *
 * @param chart the whole chart, as displayed
 * @param onSaved receives a message that describes the saved change
 */
record OrgChartForms(OrganisationViewContext context, OrgChart chart, Locale locale, Consumer<String> onSaved) {

    private static final String OFF_DUTY = "off";

    OrganisationEditForm formFor(Department department) {
        boolean isNew = department.code().isEmpty();
        OrganisationEditForm form = newForm("department", isNew ? t("duties.department.add") : department.name());
        LabelledField code = codeField(form, department.code());
        LabelledField name = form.addTextField("name", t("duties.name.hint"), department.name());
        LabelledField codes =
                form.addTextField("jurisdictions", t("duties.department.hint"), joinCodes(department.jurisdictions()));
        form.addSubmitButton(t("duties.save"), () -> {
            rejectDuplicateCode(isNew
                    && chart.departments().stream().anyMatch(one -> one.code().equals(code.value())));
            context.organisationService()
                    .saveDepartment(
                            CurrentUser.actor(),
                            new Department(
                                    isNew ? code.value() : department.code(),
                                    department.organisation(),
                                    name.value(),
                                    OrganisationEditForm.parseCodes(codes)));
            onSaved.accept(t("duties.saved", name.value()));
        });
        if (!isNew) {
            form.addButton(t("duties.remove"), () -> {
                context.organisationService().removeDepartment(CurrentUser.actor(), department.code());
                onSaved.accept(t("duties.removed", department.name()));
            });
        }
        return form;
    }

    /** @param departments the departments that the position may belong to */
    OrganisationEditForm formFor(Position position, List<Department> departments) {
        boolean isNew = position.code().isEmpty();
        Map<String, String> names = departments.stream().collect(Collectors.toMap(Department::code, Department::name));
        OrganisationEditForm form = newForm("position", isNew ? t("duties.position.add") : position.name());
        LabelledField code = codeField(form, position.code());
        LabelledField name = form.addTextField("name", t("duties.name.hint"), position.name());
        LabelledField department = form.addSelect(
                "department",
                t("duties.choose"),
                departments.stream().map(Department::code).toList(),
                names::get,
                position.department());
        LabelledField groups = form.addTextField("groups", t("duties.groups.hint"), joinCodes(position.groups()));
        LabelledField codes =
                form.addTextField("jurisdictions", t("duties.position.hint"), joinCodes(position.jurisdictions()));
        form.addSubmitButton(t("duties.save"), () -> {
            rejectDuplicateCode(isNew
                    && chart.positions().stream().anyMatch(one -> one.code().equals(code.value())));
            context.organisationService()
                    .savePosition(
                            CurrentUser.actor(),
                            new Position(
                                    isNew ? code.value() : position.code(),
                                    department.value(),
                                    name.value(),
                                    OrganisationEditForm.parseCodes(groups),
                                    OrganisationEditForm.parseCodes(codes)));
            onSaved.accept(t("duties.saved", name.value()));
        });
        if (!isNew) {
            form.addButton(t("duties.remove"), () -> {
                context.organisationService().removePosition(CurrentUser.actor(), position.code());
                onSaved.accept(t("duties.removed", position.name()));
            });
        }
        return form;
    }

    /** @param positions the positions in the member's organisation */
    OrganisationEditForm formFor(Member member, List<Position> positions) {
        String person = context.personName(member.personId(), locale);
        Map<String, String> names = positions.stream().collect(Collectors.toMap(Position::code, Position::name));
        OrganisationEditForm form = newForm("member", person);
        LabelledField position = form.addSelect(
                "position",
                t("duties.no-position"),
                positions.stream().map(Position::code).toList(),
                names::get,
                member.position());
        LabelledField state = form.addSelect(
                "state",
                t("duties.on-duty"),
                List.of(OFF_DUTY),
                off -> t("duties.off-duty"),
                member.onDuty() ? "" : OFF_DUTY);
        form.addSubmitButton(t("duties.save"), () -> {
            context.organisationService()
                    .assignPosition(
                            CurrentUser.actor(),
                            member.personId(),
                            position.value(),
                            state.value().isEmpty());
            onSaved.accept(t("duties.saved", person));
        });
        return form;
    }

    private OrganisationEditForm newForm(String id, String title) {
        OrganisationEditForm form = new OrganisationEditForm(context.errors(), id);
        form.addComponentAsFirst(OrganisationEditForm.withFocus(new H3(title)));
        return form;
    }

    private LabelledField codeField(OrganisationEditForm form, String code) {
        LabelledField field = form.addTextField("code", t("duties.code.hint"), code);
        field.inputElement().setAttribute("readonly", !code.isEmpty());
        return field;
    }

    /** Without this check, the engine would update the existing entry with the same code. */
    private static void rejectDuplicateCode(boolean duplicate) {
        if (duplicate) {
            throw new InvalidInput("code", "duties.code.taken", Map.of());
        }
    }

    static String joinCodes(Set<String> codes) {
        return String.join(", ", new TreeSet<>(codes));
    }

    private String t(String key, Object... parameters) {
        return context.texts().getTranslation(key, locale, parameters);
    }
}
