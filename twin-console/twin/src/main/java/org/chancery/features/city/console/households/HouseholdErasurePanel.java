package org.chancery.features.city.console.households;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.privacy.ErasureFormatter;
import org.chancery.console.privacy.ErasureLinks;
import org.chancery.console.privacy.ErasureRequestBar;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.features.city.api.CityCaseService.Access;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.api.HouseholdService;
import org.chancery.features.city.api.HouseholdService.Tenancy;
import org.chancery.features.city.twin.DigitalTwin;

/** Lists a device's households and offers to request the erasure of each. Readings are never shown. */
class HouseholdErasurePanel extends Section {

    private static final List<LegalBasis> REASONS = Stream.of(LegalBasis.values())
            .filter(reason -> reason != LegalBasis.RETENTION_ENDED)
            .toList();

    private final transient HouseholdService households;
    private final transient ErrorMessages errors;
    private final transient ErasureFormatter formatter;
    private final String device;
    private final Div request = new Div();

    HouseholdErasurePanel(
            CityServices services,
            DigitalTwin twin,
            DateTimeFormats time,
            ErrorMessages errors,
            ErasureFormatter formatter,
            String device) {
        this.households = services.households();
        this.errors = errors;
        this.formatter = formatter;
        this.device = device;
        addClassName("erasure-households");
        add(new H2(getTranslation("households.of", device)));
        if (households.tenancies(CurrentUser.actor(), device).isEmpty()) {
            add(new Paragraph(getTranslation("households.unknown")));
        } else if (twin.publicName(device, getTranslation("devices.language")).isPresent()) {
            add(new Paragraph(getTranslation(
                    "households.no-dwelling"))); // an erasure certificate for a public device would be misleading
        } else {
            request.getElement().setAttribute("tabindex", "-1");
            add(
                    new TenancyList(
                            households, CurrentUser.actor(), device, time, errors, Optional.of(this::actionCell)),
                    request);
            addCaseCopies(services.cityCases().accesses(CurrentUser.actor(), device, CaseService.MAX_RESULTS), time);
        }
    }

    /** Lists the cases that read the device. Their copies are encrypted with those cases' keys. */
    private void addCaseCopies(List<Access> accesses, DateTimeFormats time) {
        if (accesses.isEmpty()) {
            return;
        }
        DataTable rows = DataTable.translated("households.copies", "case.number", "households.copies.read");
        accesses.forEach(access -> rows.addRow(
                ErasureLinks.link(access.caseNumber(), "case", access.caseNumber()),
                new Span(time.dateTime(access.at(), getLocale()))));
        rows.setId("household-copies");
        add(new H2(getTranslation("households.copies")), new Paragraph(getTranslation("households.copies.text")), rows);
    }

    private Component actionCell(Tenancy tenancy) {
        if (tenancy.erasure().isPresent()) {
            return ErasureLinks.link(
                    getTranslation("erasure.look"), "id", tenancy.erasure().get());
        }
        if (tenancy.erased()) {
            return new Span("–");
        }
        return new ActionButton(getTranslation("erasures.request"), () -> openRequestForm(tenancy)).plain();
    }

    private void openRequestForm(Tenancy tenancy) {
        request.removeAll();
        request.add(
                MessageBanner.note(
                        getTranslation("households.request.title"),
                        getTranslation("households.request.text"),
                        new Paragraph(describe(tenancy, formatter, getLocale()))),
                new ErasureRequestBar(
                        REASONS,
                        getTranslation("erasures.request.send"),
                        errors,
                        reason -> households.requestErasure(CurrentUser.actor(), device, tenancy.number(), reason)));
        request.getElement().callJsFunction("focus");
    }

    /** Identifies a household by its tenancy period, the only thing that distinguishes it. */
    static String describe(Tenancy tenancy, ErasureFormatter formatter, Locale locale) {
        String key = "households.span" + (tenancy.since().isPresent() ? ".since" : "")
                + (tenancy.until().isPresent() ? ".until" : "");
        return formatter.message(
                locale,
                key,
                tenancy.number(),
                tenancy.since().map(at -> formatter.formatTime(at, locale)).orElse(""),
                tenancy.until().map(at -> formatter.formatTime(at, locale)).orElse(""));
    }
}
