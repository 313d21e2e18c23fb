package org.chancery.console.apply;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.Location;
import java.util.List;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.account.Principal;

/** Asks whom an application is for. The answer is in the form's URL, so that two tabs cannot mix up applicants. */
class ApplicantChooser extends Div {

    /** @param self whether the user may also apply for themselves */
    ApplicantChooser(Location form, boolean self, List<Principal> principals) {
        UnorderedList choices = Widgets.styled(new UnorderedList(), "applicant-choices");
        if (self) {
            choices.add(choice(form, PortalPaths.SELF, getTranslation("apply.who.self")));
        }
        principals.forEach(principal -> choices.add(choice(form, principal.id(), principal.name(getLocale()))));
        add(new H2(getTranslation("apply.who")), choices);
    }

    private static ListItem choice(Location form, String id, String name) {
        Location target = new Location(form.getPath(), form.getQueryParameters().merging(PortalPaths.PRINCIPAL, id));
        return new ListItem(Widgets.styled(new Anchor(target.getPathWithQueryParameters(), name), "action"));
    }
}
