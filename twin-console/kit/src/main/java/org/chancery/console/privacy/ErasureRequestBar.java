package org.chancery.console.privacy;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;

/** Lets an officer choose a reason and request an erasure, then opens the request. */
public class ErasureRequestBar extends Div {

    /** @param request creates the request and returns its id */
    public ErasureRequestBar(
            List<LegalBasis> reasons, String label, ErrorMessages errors, Function<LegalBasis, String> request) {
        Map<String, String> options = new LinkedHashMap<>();
        reasons.forEach(reason -> options.put(reason.name(), getTranslation("erasure.ground." + reason)));
        HtmlSelect reason = new HtmlSelect(options);
        reason.getElement().setAttribute("aria-label", getTranslation("erasure.ground"));
        NativeLabel field = new NativeLabel();
        field.add(new Span(getTranslation("erasure.ground")), reason);
        Div errorArea = new Div();
        NativeButton send = Widgets.styled(new NativeButton(label), "action", "primary");
        send.addClickListener(click -> {
            send.setEnabled(false);
            errorArea.removeAll();
            try {
                ErasureLinks.navigate("id", request.apply(LegalBasis.valueOf(reason.value())));
            } catch (EngineException error) {
                errorArea.add(errors.banner(error, getLocale()));
                send.setEnabled(true);
            }
        });
        add(errorArea, Widgets.box("search-bar", field, send));
    }
}
