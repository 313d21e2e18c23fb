package org.chancery.console.figures;

import com.vaadin.flow.component.html.Span;

/** Shows a percentage with a proportional bar. */
class Share extends Span {

    private static final long serialVersionUID = 1;

    Share(long part, long whole) {
        addClassName("share");
        getStyle().set("--share", (whole == 0 ? 0 : Math.round(100.0 * part / whole)) + "%");
        setText(new Amounts(getLocale()).share(part, whole));
    }
}
