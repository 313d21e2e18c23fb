package org.chancery.console.erasures;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Cases;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch.Access;
import org.chancery.engine.Erasures.Ground;
import org.chancery.engine.Households;
import org.chancery.engine.Households.Tenancy;
import org.chancery.twin.Twin;

/** Lists a device's households and offers to request the erasure of each. Readings are never shown. */
class HouseholdsPanel extends Section {

    private static final long serialVersionUID = 1;

    private static final List<Ground> GROUNDS = Stream.of(Ground.values())
            .filter(ground -> ground != Ground.RETENTION_ENDED)
            .toList();

    private final transient Households households;
    private final transient Refusals refusals;
    private final transient ErasureWords words;
    private final String device;
    private final Div request = new Div();

    HouseholdsPanel(
            ControlRoom room, Twin twin, OfficeTime time, Refusals refusals, ErasureWords words, String device) {
        this.households = room.households();
        this.refusals = refusals;
        this.words = words;
        this.device = device;
        addClassName("erasure-households");
        add(new H2(getTranslation("households.of", device)));
        if (households.tenancies(SignedIn.actor(), device).isEmpty()) {
            add(new Paragraph(getTranslation("households.unknown")));
        } else if (twin.publicName(device, getTranslation("devices.language")).isPresent()) {
            add(new Paragraph(getTranslation("households.no-dwelling"))); // an erasure certificate for a public device would be misleading
        } else {
            request.getElement().setAttribute("tabindex", "-1");
            add(
                    new TenancyList(households, SignedIn.actor(), device, time, refusals, Optional.of(this::offer)),
                    request);
            copies(room.dispatch().accesses(SignedIn.actor(), device, Cases.MOST), time);
        }
    }

    /** Lists the cases that read the device. Their copies are encrypted with those cases' keys. */
    private void copies(List<Access> accesses, OfficeTime time) {
        if (accesses.isEmpty()) {
            return;
        }
        Rows rows = new Rows(
                getTranslation("households.copies"),
                List.of(getTranslation("case.number"), getTranslation("households.copies.read")));
        accesses.forEach(access -> rows.row(
                ErasuresView.link(access.caseNumber(), "case", access.caseNumber()),
                new Span(time.minute(access.at(), getLocale()))));
        rows.setId("household-copies");
        add(new H2(getTranslation("households.copies")), new Paragraph(getTranslation("households.copies.text")), rows);
    }

    private Component offer(Tenancy tenancy) {
        if (tenancy.erasure().isPresent()) {
            return ErasuresView.link(
                    getTranslation("erasure.look"), "id", tenancy.erasure().get());
        }
        if (tenancy.erased()) {
            return new Span("–");
        }
        NativeButton choose = new NativeButton(getTranslation("erasures.request"), click -> begin(tenancy));
        choose.addClassNames("action", "plain");
        return choose;
    }

    private void begin(Tenancy tenancy) {
        request.removeAll();
        request.add(
                new Notice(
                        Notice.Kind.NOTE,
                        getTranslation("households.request.title"),
                        getTranslation("households.request.text"),
                        new Paragraph(words.household(tenancy, getLocale()))),
                new GroundBar(
                        GROUNDS,
                        getTranslation("erasures.request.send"),
                        refusals,
                        ground -> households.request(SignedIn.actor(), device, tenancy.number(), ground)));
        request.getElement().callJsFunction("focus");
    }
}
