package org.chancery.demo.office;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.MemberScope;

/** Lists the demo users on the login page, and starts the tour. */
final class DemoLoginPanel extends Section {

    private static final Set<String> MAIN_PERSONAS =
            Set.of("founder", "registrar", "supervisor", "analyst", "auditor", "admin");

    DemoLoginPanel(Engine engine) {
        addClassName("demo");
        Paragraph instructions = new Paragraph(getTranslation("login.demo.text") + " ");
        instructions.add(new Code(DemoAccounts.PASSWORD));
        if (engine.ledger().memberScope().isShared()) {
            add(
                    new H2(getTranslation("login.demo.title")),
                    servicesOrMembers(this, engine),
                    DemoPersonaForm.list(this, ownUsers(engine)),
                    instructions);
            return;
        }
        DemoPersonaForm tour = DemoPersonaForm.single("founder", getTranslation("tour.start"));
        tour.setId("start-tour");
        tour.getElement()
                .executeJs(
                        "this.onsubmit = () => { document.cookie = $0 + '=new; path=/; samesite=lax'; }",
                        DemoAccounts.TOUR_COOKIE);
        Map<Boolean, List<DemoAccounts.DemoUser>> main = DemoAccounts.ALL.stream()
                .collect(Collectors.partitioningBy(user -> MAIN_PERSONAS.contains(user.username())));
        NativeDetails others =
                new NativeDetails(getTranslation("demo.more"), DemoPersonaForm.list(this, main.get(false)));
        add(
                new H2(getTranslation("login.demo.title")),
                tour,
                DemoPersonaForm.list(this, main.get(true)),
                servicesOrMembers(this, engine),
                others,
                instructions);
    }

    static List<DemoAccounts.DemoUser> ownUsers(Engine engine) {
        MemberScope scope = engine.ledger().memberScope();
        return DemoAccounts.ALL.stream()
                .filter(user -> scope.ownsDepartment(user.organisation()))
                .toList();
    }

    /** The things to try need users of several organisations, so a shared ledger links to those instead. */
    static Component servicesOrMembers(Component view, Engine engine) {
        Optional<MemberRoster> roster = engine.ledger().memberScope().shared();
        if (roster.isEmpty()) {
            return new NativeDetails(view.getTranslation("demo.services"), new DemoServiceList(engine));
        }
        Paragraph links = Widgets.styled(new Paragraph(), "links");
        roster.get().members().forEach(member -> links.add(new Anchor("http://" + member.host() + "/", member.name())));
        return new Div(new Paragraph(view.getTranslation("demo.members")), links);
    }
}
