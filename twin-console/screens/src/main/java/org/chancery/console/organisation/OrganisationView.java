package org.chancery.console.organisation;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.OrganisationService.Department;
import org.chancery.engine.api.account.OrganisationService.Member;
import org.chancery.engine.api.account.OrganisationService.OrgChart;
import org.chancery.engine.api.account.OrganisationService.Position;

/** Shows the departments, positions and staff of the organisation in the URL. Administrators can edit them. */
@Route("organisation")
@RolesAllowed({"ADMINISTRATOR", "SUPERVISOR", "AUDITOR"})
public class OrganisationView extends AbstractConsoleView implements BeforeEnterObserver {

    private static final String ORGANISATION_PARAMETER = "of";

    private final transient OrganisationViewContext context;
    private final boolean editable = CurrentUser.actor().hasRole(Role.ADMINISTRATOR);
    private final Div feedback = new Div();
    private final Div body = new Div();
    private final Div editor = new Div();
    private transient OrgChartForms forms;
    private String organisation = "";

    public OrganisationView(OrganisationViewContext context) {
        super("duties.organisation");
        this.context = context;
        addClassNames("wide", "duties");
        add(new H1(t("duties.organisation")), Widgets.lead(t("duties.organisation.lead")), feedback, body);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        organisation = event.getLocation()
                .getQueryParameters()
                .getSingleParameter(ORGANISATION_PARAMETER)
                .orElse(CurrentUser.actor().organisation());
        show();
    }

    private void show() {
        body.removeAll();
        context.errors()
                .reportIn(feedback, () -> show(context.organisationService().chart(CurrentUser.actor())));
    }

    private void show(OrgChart chart) {
        List<String> all = Stream.concat(
                        chart.members().stream().map(member -> member.account().organisation()),
                        chart.departments().stream().map(Department::organisation))
                .distinct()
                .sorted()
                .toList();
        if (all.isEmpty()) {
            body.add(new Paragraph(t("duties.staff.none")));
            return;
        }
        organisation = all.contains(organisation) ? organisation : all.getFirst();
        forms = new OrgChartForms(context, chart, getLocale(), this::onSaved);
        List<Department> departments = chart.departments().stream()
                .filter(department -> department.organisation().equals(organisation))
                .toList();
        Map<String, String> names = departments.stream().collect(Collectors.toMap(Department::code, Department::name));
        List<Position> positions = chart.positions().stream()
                .filter(position -> names.containsKey(position.department()))
                .toList();
        body.add(organisationLinks(all));
        addDepartments(departments);
        addPositions(positions, departments, names);
        addStaff(chart.members(), positions);
    }

    private Nav organisationLinks(List<String> organisations) {
        Nav nav = Widgets.styled(new Nav(), "organisations");
        nav.setAriaLabel(t("duties.organisations"));
        for (String code : organisations) {
            String url = "organisation?"
                    + QueryParameters.of(ORGANISATION_PARAMETER, code).getQueryString();
            Anchor link = new Anchor(url, context.organisationName(code, getLocale()));
            link.getElement().setAttribute("aria-current", String.valueOf(code.equals(organisation)));
            nav.add(link);
        }
        return nav;
    }

    private void addDepartments(List<Department> departments) {
        DataTable rows = addSection("duties.departments", departments, "name", "code", "jurisdictions");
        for (Department one : departments) {
            addRow(
                    rows,
                    one.name(),
                    () -> forms.formFor(one),
                    new Code(one.code()),
                    jurisdictions(one.jurisdictions()));
        }
        addCreateButton("duties.department.add", () -> forms.formFor(new Department("", organisation, "", Set.of())));
    }

    private void addPositions(List<Position> positions, List<Department> departments, Map<String, String> names) {
        DataTable rows = addSection("duties.positions", positions, "name", "department", "groups", "jurisdictions");
        for (Position one : positions) {
            addRow(
                    rows,
                    one.name(),
                    () -> forms.formFor(one, departments),
                    text(names.get(one.department())),
                    groups(one.groups()),
                    one.jurisdictions().isEmpty()
                            ? text(t("duties.as-department"))
                            : jurisdictions(one.jurisdictions()));
        }
        if (!departments.isEmpty()) {
            Position blank = new Position("", departments.getFirst().code(), "", Set.of(organisation), Set.of());
            addCreateButton("duties.position.add", () -> forms.formFor(blank, departments));
        }
    }

    private void addStaff(List<Member> all, List<Position> positions) {
        Map<String, String> names = positions.stream().collect(Collectors.toMap(Position::code, Position::name));
        List<Member> members = all.stream()
                .filter(member -> member.account().organisation().equals(organisation))
                .sorted(Comparator.comparing(Member::personId, context.nameComparator(getLocale())))
                .toList();
        DataTable rows = addSection("duties.staff", members, "person", "position", "groups", "jurisdictions", "state");
        for (Member one : members) {
            String name = context.personName(one.personId(), getLocale());
            addRow(
                    rows,
                    one.account().hasRole(Role.SUPERVISOR) ? t("person.of", name, t("role.SUPERVISOR")) : name,
                    () -> forms.formFor(one, positions),
                    text(names.getOrDefault(one.position(), t("duties.no-position"))),
                    groups(one.groups()),
                    jurisdictions(one.jurisdictions()),
                    text(t(one.onDuty() ? "duties.on-duty" : "duties.off-duty")));
        }
    }

    private DataTable addSection(String title, List<?> entries, String... fields) {
        List<String> columns = new ArrayList<>(
                Stream.of(fields).map(field -> t("duties.field." + field)).toList());
        if (editable) {
            columns.add(t("duties.field.act"));
        }
        DataTable rows = new DataTable(t(title), columns);
        Paragraph none = Widgets.muted(t(title + ".none"));
        body.add(new H2(t(title)), entries.isEmpty() ? none : rows);
        return rows;
    }

    private void addRow(DataTable rows, String name, Supplier<OrganisationEditForm> form, Component... more) {
        List<Component> cells = new ArrayList<>(List.of(text(name)));
        cells.addAll(List.of(more));
        if (editable) {
            NativeButton change = Widgets.styled(new NativeButton(t("duties.change")), "link");
            change.setAriaLabel(t("duties.change.of", name));
            change.addClickListener(click -> edit(form.get(), rows, change));
            cells.add(change);
        }
        rows.addRow(cells.toArray(Component[]::new));
    }

    private void addCreateButton(String key, Supplier<OrganisationEditForm> form) {
        if (editable) {
            NativeButton add = Widgets.styled(new NativeButton(t(key)), "action", "plain");
            add.addClickListener(click -> edit(form.get(), add, add));
            body.add(add);
        }
    }

    /** Opens one form at a time, below the item it edits. */
    private void edit(OrganisationEditForm form, Component below, NativeButton opener) {
        form.addButton(t("duties.cancel"), () -> {
            editor.removeFromParent();
            opener.focus();
        });
        feedback.removeAll();
        editor.removeFromParent();
        editor.removeAll();
        editor.add(form);
        body.addComponentAtIndex(body.indexOf(below) + 1, editor);
    }

    private void onSaved(String message) {
        show();
        feedback.add(OrganisationEditForm.withFocus(MessageBanner.done(message, t("duties.recorded"))));
    }

    private static Component groups(Set<String> groups) {
        return groups.isEmpty() ? text("–") : new Code(OrgChartForms.joinCodes(groups));
    }

    private Component jurisdictions(Set<String> codes) {
        return text(codes.isEmpty() ? t("duties.everywhere") : OrgChartForms.joinCodes(codes));
    }
}
