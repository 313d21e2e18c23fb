package org.chancery.console.erasures;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.LinkedHashMap;
import java.util.Map;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.privacy.ErasureFormatter;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConfirmationBanner;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.erasure.ErasureService.HoldReason;
import org.chancery.engine.api.erasure.ErasureService.LegalHold;

/** Shows a case's legal hold, and lets a data officer place or release it. */
class LegalHoldPanel extends Div {

    private final transient ErasureService erasures;
    private final transient ErrorMessages errors;
    private final transient ErasureFormatter formatter;
    private final transient Runnable onChange;
    private final String caseNumber;
    private final Paragraph state = new Paragraph();
    private final Div errorArea = new Div();
    private final Div controls = Widgets.box("search-bar");

    LegalHoldPanel(
            ErasureService erasures,
            ErrorMessages errors,
            ErasureFormatter formatter,
            String caseNumber,
            Runnable onChange) {
        this.erasures = erasures;
        this.errors = errors;
        this.formatter = formatter;
        this.caseNumber = caseNumber;
        this.onChange = onChange;
        addClassName("legal-hold");
        state.getElement().setAttribute("role", "status");
        add(new H2(getTranslation("legal-hold.title")), state, errorArea, controls);
        show();
    }

    /** @return the button */
    private ActionButton show() {
        controls.removeAll();
        ActionButton button = erasures.findLegalHold(CurrentUser.actor(), caseNumber)
                .map(this::showHold)
                .orElseGet(this::showForm);
        controls.add(button);
        return button;
    }

    private ActionButton showHold(LegalHold hold) {
        state.setText(formatter.legalHold(hold, getLocale()));
        return new ActionButton(getTranslation("legal-hold.release"), this::confirmRelease);
    }

    private void confirmRelease() {
        controls.removeAll();
        controls.add(new ConfirmationBanner(
                getTranslation("legal-hold.release.question"),
                getTranslation("legal-hold.release.warning"),
                button("legal-hold.release", () -> erasures.releaseLegalHold(CurrentUser.actor(), caseNumber)),
                new ActionButton(getTranslation("legal-hold.keep"), () -> show().focus())));
    }

    private ActionButton showForm() {
        state.setText(getTranslation("legal-hold.none"));
        Map<String, String> options = new LinkedHashMap<>();
        for (HoldReason reason : HoldReason.values()) {
            options.put(reason.name(), getTranslation("legal-hold.reason." + reason));
        }
        HtmlSelect reason = new HtmlSelect(options);
        NativeLabel field = new NativeLabel();
        field.add(new Span(getTranslation("legal-hold.reason")), reason);
        controls.add(field);
        return button(
                "legal-hold.place",
                () -> erasures.placeLegalHold(CurrentUser.actor(), caseNumber, HoldReason.valueOf(reason.value())));
    }

    private ActionButton button(String label, Runnable command) {
        return new ActionButton(getTranslation(label), () -> {
            errors.reportIn(errorArea, command);
            onChange.run();
            show().focus();
        });
    }
}
