package org.chancery.console.migration;

import com.vaadin.flow.component.UI;
import java.util.Map;
import java.util.function.Function;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.engine.api.admin.ProcessAdminService.Request;

/** A select in the wizard. On change, it navigates to the URL of the resulting request and regains the focus. */
class MigrationSelect extends HtmlSelect {

    /** @param options labels by value, in display order */
    MigrationSelect(String id, Map<String, String> options, String selected, Function<String, Request> request) {
        super(options, selected);
        setId(id);
        getElement().addPropertyChangeListener("value", change -> {
            UI ui = UI.getCurrent();
            ui.navigate(MigrationView.class, MigrationView.toQueryParameters(request.apply(value())));
            ui.getPage().executeJs("document.getElementById($0)?.focus()", id);
        });
    }
}
