package org.chancery.console.duties;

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
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Duties.Chart;
import org.chancery.engine.Duties.Department;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.Duties.Position;
import org.chancery.engine.EngineException;

/** Shows the departments, positions and staff of the organisation in the URL. Administrators can edit them. */
@Route("organisation")
@RolesAllowed({"ADMINISTRATOR", "SUPERVISOR", "AUDITOR"})
public class OrganisationView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;
    private static final String OF = "of";

    private final transient DutyScreens with;
    private final boolean changes = SignedIn.actor().is(Role.ADMINISTRATOR);
    private final Div above = new Div();
    private final Div body = new Div();
    private final Div editor = new Div();
    private transient ChartForms forms;
    private String organisation = "";

    public OrganisationView(DutyScreens with) {
        super("duties.organisation");
        this.with = with;
        addClassNames("wide", "duties");
        Paragraph lead = new Paragraph(t("duties.organisation.lead"));
        lead.addClassName("lead");
        add(new H1(t("duties.organisation")), lead, above, body);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        organisation = event.getLocation()
                .getQueryParameters()
                .getSingleParameter(OF)
                .orElse(SignedIn.actor().organisation());
        show();
    }

    private void show() {
        above.removeAll();
        body.removeAll();
        try {
            show(with.duties().chart(SignedIn.actor()));
        } catch (EngineException refusal) {
            above.add(with.refusals().notice(refusal, getLocale()));
        }
    }

    private void show(Chart chart) {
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
        forms = new ChartForms(with, chart, getLocale(), this::done);
        List<Department> departments = chart.departments().stream()
                .filter(department -> department.organisation().equals(organisation))
                .toList();
        Map<String, String> names = departments.stream().collect(Collectors.toMap(Department::code, Department::name));
        List<Position> positions = chart.positions().stream()
                .filter(position -> names.containsKey(position.department()))
                .toList();
        body.add(choice(all));
        departments(departments);
        positions(positions, departments, names);
        staff(chart.members(), positions);
    }

    private Nav choice(List<String> organisations) {
        Nav choice = new Nav();
        choice.addClassName("organisations");
        choice.setAriaLabel(t("duties.organisations"));
        for (String code : organisations) {
            String address = "organisation?" + QueryParameters.of(OF, code).getQueryString();
            Anchor link = new Anchor(address, with.organisation(code, getLocale()));
            link.getElement().setAttribute("aria-current", String.valueOf(code.equals(organisation)));
            choice.add(link);
        }
        return choice;
    }

    private void departments(List<Department> departments) {
        Rows rows = section("duties.departments", departments, "name", "code", "jurisdictions");
        for (Department one : departments) {
            row(rows, one.name(), () -> forms.of(one), new Code(one.code()), jurisdictions(one.jurisdictions()));
        }
        adding("duties.department.add", () -> forms.of(new Department("", organisation, "", Set.of())));
    }

    private void positions(List<Position> positions, List<Department> departments, Map<String, String> names) {
        Rows rows = section("duties.positions", positions, "name", "department", "groups", "jurisdictions");
        for (Position one : positions) {
            row(
                    rows,
                    one.name(),
                    () -> forms.of(one, departments),
                    text(names.get(one.department())),
                    groups(one.groups()),
                    one.jurisdictions().isEmpty()
                            ? text(t("duties.as-department"))
                            : jurisdictions(one.jurisdictions()));
        }
        if (!departments.isEmpty()) {
            Position fresh = new Position("", departments.getFirst().code(), "", Set.of(organisation), Set.of());
            adding("duties.position.add", () -> forms.of(fresh, departments));
        }
    }

    private void staff(List<Member> all, List<Position> positions) {
        Map<String, String> names = positions.stream().collect(Collectors.toMap(Position::code, Position::name));
        List<Member> members = all.stream()
                .filter(member -> member.account().organisation().equals(organisation))
                .sorted(Comparator.comparing(Member::personId, with.byName(getLocale())))
                .toList();
        Rows rows = section("duties.staff", members, "person", "position", "groups", "jurisdictions", "state");
        for (Member one : members) {
            String name = with.name(one.personId(), getLocale());
            row(
                    rows,
                    one.account().is(Role.SUPERVISOR) ? t("person.of", name, t("role.SUPERVISOR")) : name,
                    () -> forms.of(one, positions),
                    text(names.getOrDefault(one.position(), t("duties.no-position"))),
                    groups(one.groups()),
                    jurisdictions(one.jurisdictions()),
                    text(t(one.onDuty() ? "duties.on-duty" : "duties.off-duty")));
        }
    }

    private Rows section(String title, List<?> entries, String... fields) {
        List<String> columns = new ArrayList<>(
                Stream.of(fields).map(field -> t("duties.field." + field)).toList());
        if (changes) {
            columns.add(t("duties.field.act"));
        }
        Rows rows = new Rows(t(title), columns);
        Paragraph none = new Paragraph(t(title + ".none"));
        none.addClassName("muted");
        body.add(new H2(t(title)), entries.isEmpty() ? none : rows);
        return rows;
    }

    private void row(Rows rows, String name, Supplier<EntryForm> form, Component... more) {
        List<Component> cells = new ArrayList<>(List.of(text(name)));
        cells.addAll(List.of(more));
        if (changes) {
            NativeButton change = new NativeButton(t("duties.change"));
            change.addClassName("link");
            change.setAriaLabel(t("duties.change.of", name));
            change.addClickListener(click -> edit(form.get(), rows, change));
            cells.add(change);
        }
        rows.row(cells.toArray(Component[]::new));
    }

    private void adding(String key, Supplier<EntryForm> form) {
        if (changes) {
            NativeButton add = new NativeButton(t(key));
            add.addClassNames("action", "plain");
            add.addClickListener(click -> edit(form.get(), add, add));
            body.add(add);
        }
    }

    /** Opens one form at a time, below the item it edits. */
    private void edit(EntryForm form, Component below, NativeButton opener) {
        form.offers(t("duties.cancel"), () -> {
            editor.removeFromParent();
            opener.focus();
        });
        above.removeAll();
        editor.removeFromParent();
        editor.removeAll();
        editor.add(form);
        body.addComponentAtIndex(body.indexOf(below) + 1, editor);
    }

    private void done(String what) {
        show();
        above.add(EntryForm.focused(new Notice(Notice.Kind.DONE, what, t("duties.recorded"))));
    }

    private static Component groups(Set<String> groups) {
        return groups.isEmpty() ? text("–") : new Code(ChartForms.joined(groups));
    }

    private Component jurisdictions(Set<String> codes) {
        return text(codes.isEmpty() ? t("duties.everywhere") : ChartForms.joined(codes));
    }
}
